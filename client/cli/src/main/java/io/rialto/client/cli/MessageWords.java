package io.rialto.client.cli;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.proto.shape.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Messages of any contract as people type and read them. A field whose name ends in {@code _cents}
 * is money.
 */
final class MessageWords {
  private static final String CENTS = "_cents";
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  private MessageWords() {}

  static String name(FieldDescriptor field) {
    String name = field.getName();
    return isMoney(field) ? name.substring(0, name.length() - CENTS.length()) : name;
  }

  static String description(FieldDescriptor field) {
    return isMoney(field)
        ? "an amount of money, such as 123.45"
        : (field.isRepeated() ? "a [list] of " : "of type ")
            + field.getType().name().toLowerCase(Locale.ROOT)
            + hint(field);
  }

  private static String hint(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case ENUM -> " " + field.getEnumType().getValues();
      case BYTE_STRING -> ", as text in double quotes";
      default -> "";
    };
  }

  private static boolean isMoney(FieldDescriptor field) {
    return field.getName().endsWith(CENTS)
        && field.getJavaType() == FieldDescriptor.JavaType.LONG
        && !field.isRepeated();
  }

  /**
   * Sets a field to what was typed; throws {@link IllegalArgumentException} with words for the
   * user.
   */
  static void set(Message.Builder message, FieldDescriptor field, String typed) {
    if (field.hasPresence() && typed.equals("-")) {
      return;
    }
    requireNoAlternative(message, field, "give - for one");
    if (isMoney(field)) {
      message.setField(field, Money.parseCents(typed));
    } else if (!merge(message, field, typed)) {
      throw new IllegalArgumentException(
          name(field) + " '" + typed + "' is not " + description(field));
    }
  }

  /**
   * The same for a field that was given by its name in the schema. That name states the unit, so
   * money is in cents. A dash omits nothing.
   */
  static void setNamed(Message.Builder message, FieldDescriptor field, String typed) {
    requireNoAlternative(message, field, "give only one");
    Message.Builder alone = message.getDefaultInstanceForType().newBuilderForType();
    // In the text format, a value could go on to set other fields.
    if (!merge(alone, field, typed)
        || !alone.getAllFields().keySet().stream().allMatch(field::equals)) {
      throw new IllegalArgumentException(
          field.getName()
              + " '"
              + typed
              + "' is not "
              + (isMoney(field) ? "a whole number of cents" : description(field)));
    }
    message.mergeFrom(alone.buildPartial());
  }

  private static void requireNoAlternative(
      Message.Builder message, FieldDescriptor field, String advice) {
    if (field.getRealContainingOneof() != null
        && message.hasOneof(field.getRealContainingOneof())) {
      throw new IllegalArgumentException(
          name(field)
              + " and "
              + name(message.getOneofFieldDescriptor(field.getRealContainingOneof()))
              + " exclude each other: "
              + advice);
    }
  }

  /** Returns whether the text is a value of the field. */
  private static boolean merge(Message.Builder message, FieldDescriptor field, String typed) {
    if (field.getJavaType() == FieldDescriptor.JavaType.STRING && !field.isRepeated()) {
      message.setField(field, typed);
      return true;
    }
    try {
      // The text format takes numbers that begin with 0 for octal ones.
      TextFormat.merge(
          field.getName() + ": " + typed.replaceFirst("^(-?)0+(?=\\d)", "$1"), message);
      return true;
    } catch (TextFormat.ParseException e) {
      return false;
    }
  }

  /** Its plain fields in one line, and below it, further in, each message that it holds. */
  static List<String> lines(Message message) {
    List<String> plain = new ArrayList<>();
    List<String> inner = new ArrayList<>();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      for (Object value : values(message, field)) {
        if (value instanceof Message part) {
          inner.addAll(lines(part));
        } else {
          plain.add(name(field).replace('_', ' ') + " " + shown(field, value));
        }
      }
    }
    return plain.isEmpty()
        ? inner
        : Stream.concat(
                Stream.of(String.join(", ", plain)), inner.stream().map(line -> "  " + line))
            .toList();
  }

  private static List<?> values(Message message, FieldDescriptor field) {
    if (field.isRepeated()) {
      return (List<?>) message.getField(field);
    }
    return field.hasPresence() && !message.hasField(field)
        ? List.of()
        : List.of(message.getField(field));
  }

  private static String shown(FieldDescriptor field, Object value) {
    if (isMoney(field)) {
      return Money.format((long) value);
    }
    String line =
        TextFormat.printer()
            .escapingNonAscii(false)
            .printFieldToString(field, field.isRepeated() ? List.of(value) : value);
    return escaped(line.substring(line.indexOf(':') + 1).strip());
  }

  /** Escapes control characters, so that another user's text cannot drive the terminal. */
  static String escaped(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(
            found -> String.format(Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
  }
}
