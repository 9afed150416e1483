package io.rialto.node.sequencer;

import io.rialto.proto.log.LoggedOperation;

/**
 * Whose an operation is, as the node has found out.
 *
 * @param user empty for whoever has not logged in
 * @param version of the user, which the machine compares; 0 without a log-in
 */
public record Caller(String user, long version) {

  public static final Caller NOBODY = new Caller("", 0);

  LoggedOperation.Builder operation() {
    LoggedOperation.Builder operation = LoggedOperation.newBuilder();
    return version == 0 ? operation : operation.setCaller(user).setCallerVersion(version);
  }

  /** What tells this caller's requests from others' of the same id. */
  public String request(String id) {
    return version == 0 ? id : user + "\n" + id;
  }
}
