package io.rialto.client.sdk;

import io.rialto.proto.trading.Reply;

/** What {@link CallResult#orElseThrow} throws for a call that is not done. */
public final class CallFailedException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final Reply reply;

  CallFailedException(Reply reply) {
    super(reply.getCode() + ": " + reply.getMessage());
    this.reply = reply;
  }

  /** The result code, the reason, and a rejection's body. */
  public Reply reply() {
    return reply;
  }

  /** {@code REJECTED}, {@code RETRY}, or {@code UNKNOWN} if the command may have been applied. */
  public CommandResult.Kind kind() {
    return CommandResult.Kind.of(reply.getCodeValue());
  }
}
