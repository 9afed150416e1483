package io.rialto.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

/** Reads messages where no checked exception can be thrown. Any thread. */
public final class Messages {
  private Messages() {}

  /** Throws {@link IllegalArgumentException} if the bytes are no such message. */
  public static <T> T parse(Parser<T> parser, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the message cannot be read: " + e.getMessage(), e);
    }
  }
}
