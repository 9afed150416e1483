package io.rialto.client.cli;

import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;

/** Ends work that takes several calls, with the result of the call that was not done. */
public final class CallFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final ResultCode code;
  private final String reason;

  /**
   * @param reason empty if the reply has none
   */
  public CallFailedException(ResultCode code, String reason, String message) {
    super(message);
    this.code = code == ResultCode.UNRECOGNIZED ? ResultCode.UNKNOWN_OUTCOME : code;
    this.reason = reason;
  }

  public ResultCode code() {
    return code;
  }

  public String reason() {
    return reason;
  }

  /** Whether a rule refused the call, so that a retry is of no use. */
  public boolean isRejection() {
    return CommandResult.Kind.of(code.getNumber()) == CommandResult.Kind.REJECTED;
  }

  Reply reply() {
    return Reply.newBuilder().setCode(code).setReason(reason).setMessage(getMessage()).build();
  }
}
