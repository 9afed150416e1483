package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;

/** What a typed call answers: its reply's message, or the reason of a rejection. */
public record CallReply(ByteString bytes, String reason) implements Body {
  static Answer done(Message reply) {
    return Answer.done(new CallReply(reply.toByteString(), ""));
  }

  /**
   * A rejection that has no result code of its own.
   *
   * @param reason for programs, in UPPER_SNAKE_CASE
   * @param message for people
   */
  static Answer rejected(String reason, String message) {
    return Answer.rejected(Outcome.RULE_FAILED, message, new CallReply(ByteString.EMPTY, reason));
  }
}
