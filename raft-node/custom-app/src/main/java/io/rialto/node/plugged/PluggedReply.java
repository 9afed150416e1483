package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/** A reply of a machine's own contract, or the reason of a rejection. */
public record PluggedReply(ByteString bytes) implements Body {

  static final Form FORM = new Stored();

  /** Empty if the body is none of these. */
  public static ByteString bytesOf(Body body) {
    return body instanceof PluggedReply reply ? reply.bytes : ByteString.EMPTY;
  }

  /** Empty for a rejection. */
  public static ByteString replyOf(Outcome outcome, Body body) {
    return outcome == Outcome.OK ? bytesOf(body) : ByteString.EMPTY;
  }

  /** Empty unless it is a rejection with a reason. */
  public static String reasonOf(Outcome outcome, Body body) {
    return outcome == Outcome.OK ? "" : bytesOf(body).toStringUtf8();
  }

  private static final class Stored implements Form {
    @Override
    public void write(Body body, RowEncoder out) {
      out.block(bytesOf(body).toByteArray());
    }

    @Override
    public Body read(RowDecoder in) {
      return new PluggedReply(ByteString.copyFrom(in.block()));
    }
  }
}
