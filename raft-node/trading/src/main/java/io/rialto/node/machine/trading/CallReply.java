package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What a typed call answers.
 *
 * @param bytes its reply's message; empty for most rejections
 * @param reason of a rejection whose code does not say it
 * @param needed and {@code available} as in {@link Figures}
 * @param isRepeat whether the call had been made before, and has changed nothing now
 */
public record CallReply(
    ByteString bytes, String reason, long needed, long available, boolean isRepeat)
    implements Body {
  public CallReply(ByteString bytes, String reason) {
    this(bytes, reason, 0, 0, false);
  }

  static Answer done(Message reply) {
    return with(Answer.done(), reply);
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

  /** Any answer of trading, with this as its reply's message. */
  static Answer with(Answer answer, Message reply) {
    return with(answer, reply.toByteString(), false);
  }

  static Answer repeated(Answer first) {
    return with(first, in(first).bytes, true);
  }

  private static Answer with(Answer answer, ByteString bytes, boolean isRepeat) {
    CallReply own = in(answer);
    return new Answer(
        answer.outcome(),
        answer.message(),
        new CallReply(bytes, own.reason, own.needed, own.available, isRepeat));
  }

  /** The most specific name that a rejection has. */
  static String reasonOf(Answer rejection) {
    String reason = in(rejection).reason;
    return reason.isEmpty() ? rejection.outcome().name() : reason;
  }

  static CallReply in(Answer answer) {
    if (answer.body() instanceof Figures figures) {
      String reason = figures.detail() == Detail.NONE ? "" : figures.detail().name();
      return new CallReply(ByteString.EMPTY, reason, figures.needed(), figures.available(), false);
    }
    return answer.body() instanceof CallReply own ? own : new CallReply(ByteString.EMPTY, "");
  }

  RowEncoder encodeInto(RowEncoder out) {
    return out.block(bytes.toByteArray())
        .text(reason)
        .number(needed)
        .number(available)
        .byte1(isRepeat ? 1 : 0);
  }

  static CallReply decode(RowDecoder in) {
    return new CallReply(
        ByteString.copyFrom(in.block()), in.text(), in.number(), in.number(), in.byte1() == 1);
  }
}
