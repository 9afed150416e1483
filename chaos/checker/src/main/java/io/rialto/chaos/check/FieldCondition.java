package io.rialto.chaos.check;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A condition on one field of a request. One method often has several behaviors, which its fields
 * select: a compare-and-set is a put that names a revision.
 *
 * @param name that of its gap, below the method's
 * @param isExpected false for a default value that is set explicitly, which may well be one that
 *     never succeeds
 */
record FieldCondition(String name, String text, boolean isExpected, Predicate<Message> test) {

  /** Those of a type of request: its own fields first, then those of the messages in them. */
  static List<FieldCondition> of(Descriptor request) {
    List<FieldCondition> all = new ArrayList<>();
    fields(request).forEach(field -> all.addAll(of(field)));
    for (FieldDescriptor outer : fields(request)) {
      if (hasOwnFields(outer)) {
        for (FieldDescriptor inner : fields(outer.getMessageType())) {
          of(inner).forEach(condition -> all.add(condition.within(outer)));
        }
      }
    }
    return all.stream().limit(CheckLimits.FIELD_CONDITIONS_MAX).toList();
  }

  private static List<FieldDescriptor> fields(Descriptor type) {
    return type.getFields().stream().filter(field -> !field.getOptions().getDeprecated()).toList();
  }

  /** A timestamp or a duration is one value. */
  private static boolean hasOwnFields(FieldDescriptor field) {
    return !field.isRepeated()
        && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        && !field.getMessageType().getFile().getPackage().equals("google.protobuf");
  }

  private static List<FieldCondition> of(FieldDescriptor field) {
    String name = field.getName();
    if (field.isRepeated()) {
      return List.of(
          new FieldCondition(
              name, name, true, request -> request.getRepeatedFieldCount(field) > 0));
    }
    if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      return List.of(new FieldCondition(name, name, true, request -> request.hasField(field)));
    }
    Object unset = field.getDefaultValue();
    List<FieldCondition> conditions = new ArrayList<>();
    if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
      for (EnumValueDescriptor value : field.getEnumType().getValues()) {
        boolean isAlias = !value.equals(field.getEnumType().findValueByNumber(value.getNumber()));
        if (!value.equals(unset) && !isAlias && !value.getOptions().getDeprecated()) {
          conditions.add(equalTo(field, value, true));
        }
      }
    } else {
      conditions.add(
          new FieldCondition(
              name,
              name + " != " + shown(field, unset),
              true,
              request -> !request.getField(field).equals(unset)));
    }
    if (field.hasPresence()) {
      conditions.add(equalTo(field, unset, false));
    }
    return List.copyOf(conditions);
  }

  private static FieldCondition equalTo(FieldDescriptor field, Object value, boolean isExpected) {
    return new FieldCondition(
        field.getName() + "." + shown(field, value),
        field.getName() + " = " + shown(field, value),
        isExpected,
        request -> request.hasField(field) && request.getField(field).equals(value));
  }

  private static String shown(FieldDescriptor field, Object value) {
    return switch (field.getJavaType()) {
      case STRING, BYTE_STRING -> field.hasDefaultValue() ? "its default" : "\"\"";
      case INT, LONG, FLOAT, DOUBLE, BOOLEAN, ENUM, MESSAGE -> value.toString();
    };
  }

  private FieldCondition within(FieldDescriptor outer) {
    return new FieldCondition(
        outer.getName() + "." + name,
        outer.getName() + "." + text,
        isExpected,
        request -> test.test((Message) request.getField(outer)));
  }
}
