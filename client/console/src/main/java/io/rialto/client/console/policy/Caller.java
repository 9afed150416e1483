package io.rialto.client.console.policy;

/** Who may call a route. While authentication is disabled every visitor has every role. */
public enum Caller {
  ANYBODY,
  /** The refusal is the node's own reply, so the request goes there with the visitor's token. */
  NODE_DECIDES,
  LOGIN,
  OPERATOR,
  ADMINISTRATOR,
  INVITATION_OR_MACHINE_KEY,
  MACHINE_KEY
}
