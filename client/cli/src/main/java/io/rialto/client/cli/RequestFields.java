package io.rialto.client.cli;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fields of a request as a subcommand's arguments: by position, by name, or the first ones by
 * position and others by name.
 *
 * @param empty the request without any field
 */
record RequestFields(Message empty) {
  static final String OPTION = "--field";

  List<FieldDescriptor> all() {
    return empty.getDescriptorForType().getFields();
  }

  /** How many must be given if none is named: all but the trailing optional ones. */
  int requiredCount() {
    int count = all().size();
    while (count > 0 && isOptional(all().get(count - 1))) {
      count--;
    }
    return count;
  }

  private static boolean isOptional(FieldDescriptor field) {
    return field.getFile().toProto().getSyntax().equals("proto3")
        ? field.toProto().getProto3Optional()
        : field.hasPresence() && !field.isRequired() && field.getRealContainingOneof() == null;
  }

  static String label(FieldDescriptor field) {
    return MessageWords.name(field).toUpperCase(Locale.ROOT);
  }

  /** Each label after a blank, such as {@code " KEY VALUE [IF_REVISION]"}. */
  String synopsis() {
    int required = requiredCount();
    return all().stream()
        .map(field -> field.getIndex() < required ? " " + label(field) : " [" + label(field) + "]")
        .collect(Collectors.joining());
  }

  /** As the schema has them. */
  String names() {
    return all().stream().map(FieldDescriptor::getName).collect(Collectors.joining(", "));
  }

  /**
   * Builds the request; throws {@link IllegalArgumentException} with words for the user.
   *
   * @param positional the values of the first fields
   * @param named each as {@code NAME=VALUE}
   */
  Message parse(List<String> positional, List<String> named) {
    if (named.isEmpty() && positional.size() < requiredCount()) {
      throw missing(all().subList(positional.size(), requiredCount()));
    }
    Message.Builder message = empty.newBuilderForType();
    for (int place = 0; place < positional.size(); place++) {
      MessageWords.set(message, all().get(place), positional.get(place));
    }
    Set<FieldDescriptor> seen = new HashSet<>();
    for (String pair : named) {
      FieldDescriptor field = fieldOf(pair);
      if (field.getIndex() < positional.size()) {
        throw new IllegalArgumentException(
            field.getName() + " is given both by position and with " + OPTION);
      }
      if (!seen.add(field)) {
        throw new IllegalArgumentException(
            field.getName()
                + " is given twice"
                + (field.isRepeated() ? ": give one [list] of its values" : ""));
      }
      MessageWords.setNamed(message, field, pair.substring(pair.indexOf('=') + 1));
    }
    if (!message.isInitialized()) {
      throw new IllegalArgumentException(
          "the schema requires " + message.getInitializationErrorString());
    }
    return message.build();
  }

  private FieldDescriptor fieldOf(String pair) {
    int equals = pair.indexOf('=');
    if (equals < 0) {
      throw new IllegalArgumentException(OPTION + " takes NAME=VALUE, not '" + pair + "'");
    }
    String name = pair.substring(0, equals);
    FieldDescriptor field = empty.getDescriptorForType().findFieldByName(name);
    if (field == null) {
      throw new IllegalArgumentException(
          "there is no field '" + name + "'; the fields are " + names());
    }
    return field;
  }

  private static IllegalArgumentException missing(List<FieldDescriptor> fields) {
    return new IllegalArgumentException(
        (fields.size() == 1 ? "Missing required parameter: " : "Missing required parameters: ")
            + fields.stream()
                .map(field -> "'" + label(field) + "'")
                .collect(Collectors.joining(", "))
            + ". With "
            + OPTION
            + " NAME=VALUE, fields that are not given keep their defaults.");
  }
}
