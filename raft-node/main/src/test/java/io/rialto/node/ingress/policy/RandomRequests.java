package io.rialto.node.ingress.policy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.rialto.node.ingress.TestNode;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.SessionCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Requests of any type, made from its descriptor: empty, huge, negative and boundary values,
 * unknown enum numbers, fields in any order. Known names and well-formed commands are mixed in, so
 * that requests also get past the checks of shape. No text is an address.
 */
final class RandomRequests {
  private static final List<Long> NUMBERS =
      List.of(
          0L,
          1L,
          2L,
          -1L,
          65_535L,
          65_536L,
          (long) Integer.MAX_VALUE,
          (long) Integer.MIN_VALUE,
          Long.MAX_VALUE,
          Long.MIN_VALUE);
  private static final List<Integer> LENGTHS =
      List.of(0, 1, 8, 32, 64, 65, 255, 256, 1_025, 2_049, 16_000, 17_000, 200_000);

  private final Random random;
  private final List<String> users;
  private final List<Long> sessions;
  private long sequence;

  /** Bytes of long texts that the current request may still get. */
  private int bytesLeft;

  RandomRequests(Random random, List<String> users, List<Long> sessions) {
    this.random = random;
    this.users = users;
    this.sessions = sessions;
  }

  byte[] next(Descriptor type) {
    bytesLeft = 2_000_000;
    List<ByteString> fields = new ArrayList<>();
    message(type)
        .getAllFields()
        .forEach(
            (field, value) ->
                fields.add(
                    DynamicMessage.newBuilder(type).setField(field, value).build().toByteString()));
    Collections.shuffle(fields, random);
    return ByteString.copyFrom(fields).toByteArray();
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private Message message(Descriptor type) {
    if (type == Command.getDescriptor() && random.nextInt(4) > 0) {
      return command();
    }
    if (type == SessionCommand.getDescriptor() && random.nextBoolean()) {
      return SessionCommand.newBuilder()
          .setSession(any(sessions))
          .setSequence(random.nextBoolean() ? ++sequence : 1 + random.nextInt(65_535))
          .setLowestUnanswered(1)
          .setCommand(command())
          .build();
    }
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      if (field.isRepeated()) {
        for (int left = any(List.of(0, 1, 1, 3, 3, 8, 101, 257)); left > 0; left--) {
          message.addRepeatedField(field, value(field));
        }
      } else if (random.nextInt(4) > 0) {
        message.setField(field, value(field));
      }
    }
    return message.build();
  }

  private Command command() {
    String symbol = "" + (char) ('A' + random.nextInt(26)) + (char) ('A' + random.nextInt(26));
    String user = any(users);
    return any(
        List.of(
            TestNode.add(user, 1),
            TestNode.quote(user, symbol),
            TestNode.buy(user, symbol, 20_00)));
  }

  private Object value(FieldDescriptor field) {
    String name = field.getName();
    return switch (field.getJavaType()) {
      case INT -> any(NUMBERS).intValue();
      case LONG -> name.equals("session") && random.nextBoolean() ? any(sessions) : any(NUMBERS);
      case FLOAT -> any(NUMBERS).floatValue();
      case DOUBLE -> any(NUMBERS).doubleValue();
      case BOOLEAN -> random.nextBoolean();
      case STRING -> name.startsWith("user") && random.nextBoolean() ? any(users) : text();
      case BYTE_STRING -> ByteString.copyFromUtf8(text());
      case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(-1, 20));
      case MESSAGE -> message(field.getMessageType());
    };
  }

  private String text() {
    if (random.nextInt(3) == 0) {
      return any(List.of("", "n1", "n2", "n3", "two words", "a\nb", "\0", "\u65e5\u672c"));
    }
    int length = Math.min(bytesLeft, random.nextInt(30) == 0 ? 1_500_000 : any(LENGTHS));
    bytesLeft -= length;
    return "x".repeat(length);
  }
}
