package io.rialto.node.plugged;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Prints a message on one line, in Protocol Buffers text format. {@link TextFormat} would either
 * escape every letter beyond ASCII or let control characters through, and it takes an unknown
 * string for a message whenever that parses, to any depth. Thread-safe.
 *
 * @param charset of the output; characters that it lacks are escaped
 */
public record MessageText(Charset charset) {
  static final MessageText ASCII = new MessageText(StandardCharsets.US_ASCII);

  /** Fields that the type lacks are shown by number. Empty if the bytes are no such message. */
  public Optional<String> of(Descriptor type, ByteString bytes) {
    try {
      return Optional.of(text(DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial()));
    } catch (InvalidProtocolBufferException otherType) {
      return Optional.empty();
    }
  }

  private String text(Message message) {
    StringJoiner fields = new StringJoiner(" ", "{", "}");
    message
        .getAllFields()
        .forEach(
            (field, values) -> {
              for (Object one : field.isRepeated() ? (List<?>) values : List.of(values)) {
                fields.add(
                    field.getName() + (one instanceof Message ? " " : ": ") + value(field, one));
              }
            });
    return withUnknown(fields, message.getUnknownFields());
  }

  private static String withUnknown(StringJoiner fields, UnknownFieldSet unknown) {
    unknown
        .asMap()
        .forEach(
            (number, field) -> {
              String name = number + ": ";
              field.getVarintList().forEach(one -> fields.add(name + Long.toUnsignedString(one)));
              field.getFixed32List().forEach(one -> fields.add(name + hex("0x%08x", one)));
              field.getFixed64List().forEach(one -> fields.add(name + hex("0x%016x", one)));
              field.getLengthDelimitedList().forEach(one -> fields.add(name + quoted(one)));
              for (UnknownFieldSet group : field.getGroupList()) {
                fields.add(number + " " + withUnknown(new StringJoiner(" ", "{", "}"), group));
              }
            });
    return fields.toString();
  }

  private static String hex(String format, Number value) {
    return String.format(Locale.ROOT, format, value);
  }

  String value(FieldDescriptor field, Object value) {
    return switch (field.getType()) {
      case MESSAGE, GROUP -> text((Message) value);
      case STRING -> quoted((String) value);
      case BYTES -> quoted((ByteString) value);
      case ENUM -> name((EnumValueDescriptor) value);
      case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
      case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
      default -> value.toString();
    };
  }

  private static String name(EnumValueDescriptor value) {
    return value.getType().findValueByNumber(value.getNumber()) == null
        ? Integer.toString(value.getNumber())
        : value.getName();
  }

  private static String quoted(ByteString bytes) {
    return '"' + TextFormat.escapeBytes(bytes) + '"';
  }

  String quoted(String text) {
    StringBuilder out = new StringBuilder("\"");
    var encoder = charset.newEncoder();
    for (int point : text.codePoints().toArray()) {
      String one = Character.toString(point);
      boolean isShown = point > '~' ? isVisible(point) && encoder.canEncode(one) : isPlain(point);
      out.append(isShown ? one : TextFormat.escapeBytes(ByteString.copyFromUtf8(one)));
    }
    return out.append('"').toString();
  }

  private static boolean isPlain(int point) {
    return point >= ' ' && point != '"' && point != '\\';
  }

  /** The others can steer a terminal, reorder or end a line, lack a glyph, or be illegal in XML. */
  private static boolean isVisible(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }
}
