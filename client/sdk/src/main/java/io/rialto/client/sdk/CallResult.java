package io.rialto.client.sdk;

import io.rialto.proto.trading.Reply;
import java.util.Optional;

/**
 * How a call of {@link TradingClient}, or a typed call or query of {@link RialtoClient}, ended.
 *
 * @param reply its code, reason and message, and whether it is a duplicate
 * @param body present if the call is done, and for a rejection that concerns an order, a transfer
 *     or a gap in the events
 */
public record CallResult<T>(Reply reply, Optional<T> body) {

  /** A query never ends as {@code UNKNOWN}. */
  public CommandResult.Kind kind() {
    return CommandResult.Kind.of(reply.getCodeValue());
  }

  /** Whether {@link #kind} is {@code DONE}. */
  public boolean isDone() {
    return kind() == CommandResult.Kind.DONE;
  }

  /**
   * The body of a call that is done.
   *
   * @throws CallFailedException with the reply if it ended otherwise
   */
  public T orElseThrow() {
    if (!isDone()) {
      throw new CallFailedException(reply);
    }
    return body.orElseThrow();
  }
}
