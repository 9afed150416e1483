package io.rialto.node.plugged;

import com.google.protobuf.DescriptorProtos.MethodOptions.IdempotencyLevel;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.rialto.machine.plugin.Schema;
import io.rialto.node.machine.chassis.Code;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the changes of a schema after which stored rows or earlier clients may be misread. Types
 * are paired by full name, so nesting, imports and recursion need no special care. Names count as
 * well as numbers: the HTTP API uses them, and a renamed field looks like a reused number. The
 * result decides whether a jar may come into force, but never anything while an entry is applied.
 *
 * <p>The comparison covers every .proto file whose generated code is in the jar, and their imports,
 * so it includes messages that only rows use. A row does not record its type, so it cannot check a
 * key that is read as another type or built differently, a field whose meaning changes, the
 * contents of bytes fields, JSON in strings, proto2 extensions, which message an {@code Any} holds,
 * or a type that is built at run time or was already missing from the jar in force.
 */
public final class SchemaChanges {
  private final List<String> found = new ArrayList<>();

  private record Range(long first, long last) {
    boolean contains(long number) {
      return first <= number && number <= last;
    }

    @Override
    public String toString() {
      return first == last ? Long.toString(first) : first + " to " + last;
    }
  }

  /** The fields of a message or the values of an enum. */
  private record Numbers(Map<String, Integer> byName, List<Range> reserved) {
    static Numbers of(Descriptor type) {
      Map<String, Integer> byName = new LinkedHashMap<>();
      type.getFields().forEach(field -> byName.put(field.getName(), field.getNumber()));
      // A message's range excludes its end, and an enum's includes it.
      return new Numbers(
          byName,
          type.toProto().getReservedRangeList().stream()
              .map(range -> new Range(range.getStart(), range.getEnd() - 1))
              .toList());
    }

    static Numbers of(EnumDescriptor type) {
      Map<String, Integer> byName = new LinkedHashMap<>();
      type.getValues().forEach(value -> byName.put(value.getName(), value.getNumber()));
      return new Numbers(
          byName,
          type.toProto().getReservedRangeList().stream()
              .map(range -> new Range(range.getStart(), range.getEnd()))
              .toList());
    }

    /** Several for an enum with aliases. */
    List<String> namesOf(int number) {
      return byName.keySet().stream().filter(name -> byName.get(name) == number).toList();
    }

    boolean reserves(long number) {
      return reserved.stream().anyMatch(range -> range.contains(number));
    }

    /** A gap would begin where the wanted range does, or right after a reserved one. */
    boolean reserves(Range wanted) {
      return reserves(wanted.first())
          && reserved.stream()
              .map(range -> range.last() + 1)
              .allMatch(next -> !wanted.contains(next) || reserves(next));
    }
  }

  private SchemaChanges() {}

  /** Loads both jars; throws {@link IllegalArgumentException} if one cannot be used. */
  public static List<String> between(Code before, Code after) {
    return between(Rules.schemaOf(before), Rules.schemaOf(after));
  }

  /** A line for each change; beyond the limit, a last line counts the rest. */
  static List<String> between(Schema before, Schema after) {
    SchemaChanges changes = new SchemaChanges();
    for (MethodDescriptor method : before.service().getMethods()) {
      changes.compare(method, after.service().findMethodByName(method.getName()));
    }
    Set<String> referenced = referencedIn(before);
    for (Descriptor type : before.messages().values()) {
      Descriptor now = after.messages().get(type.getFullName());
      if (now != null) {
        changes.compare(type, now);
      } else if (!referenced.contains(type.getFullName())
          && !type.getFile().getPackage().equals("google.protobuf")) {
        // Any other removal shows at the method or field that had the type.
        changes.add(type.getFullName(), "message removed or renamed; rows may still hold it");
      }
    }
    for (EnumDescriptor type : before.enums().values()) {
      EnumDescriptor now = after.enums().get(type.getFullName());
      if (now != null) {
        changes.compare(type.getFullName(), Numbers.of(type), Numbers.of(now));
      }
    }
    return changes.bounded();
  }

  private static Set<String> referencedIn(Schema schema) {
    Set<String> names = new HashSet<>();
    for (MethodDescriptor method : schema.service().getMethods()) {
      names.add(method.getInputType().getFullName());
      names.add(method.getOutputType().getFullName());
    }
    for (Descriptor type : schema.messages().values()) {
      type.getFields().stream()
          .map(field -> field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field)
          .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
          .map(FieldDescriptor::getMessageType)
          .filter(held -> !held.equals(type))
          .forEach(held -> names.add(held.getFullName()));
    }
    return names;
  }

  private void compare(MethodDescriptor old, MethodDescriptor now) {
    String method = old.getFullName();
    if (now == null) {
      add(method, "method removed");
      return;
    }
    compare(method, "request", old.getInputType().getFullName(), now.getInputType().getFullName());
    compare(method, "reply", old.getOutputType().getFullName(), now.getOutputType().getFullName());
    compare(method, "kind", kind(old), kind(now));
  }

  private static String kind(MethodDescriptor method) {
    return method.getOptions().getIdempotencyLevel() == IdempotencyLevel.NO_SIDE_EFFECTS
        ? "query"
        : "command";
  }

  private void compare(Descriptor old, Descriptor now) {
    compare(old.getFullName(), Numbers.of(old), Numbers.of(now));
    for (FieldDescriptor field : now.getFields()) {
      FieldDescriptor was = old.findFieldByName(field.getName());
      if (was != null) {
        compare(was, field);
      } else if (field.isRequired()) {
        add(field.getFullName(), "required field added");
      }
    }
  }

  private void compare(String type, Numbers old, Numbers now) {
    for (Map.Entry<String, Integer> member : old.byName().entrySet()) {
      String name = type + "." + member.getKey();
      int number = member.getValue();
      Integer moved = now.byName().get(member.getKey());
      if (moved != null && moved == number) {
        continue;
      }
      List<String> heirs = now.namesOf(number);
      String reuse = number + " is now " + String.join(" and ", heirs);
      if (moved != null) {
        add(
            name,
            "number changed from "
                + number
                + " to "
                + moved
                + (heirs.isEmpty() ? "" : ", and " + reuse));
      } else if (!heirs.isEmpty()) {
        add(name, "renamed or replaced: number " + reuse);
      } else if (!now.reserves(number)) {
        add(name, "removed without reserving number " + number);
      }
    }
    for (Range range : old.reserved()) {
      if (!now.reserves(range)) {
        String users =
            now.byName().keySet().stream()
                .filter(name -> range.contains(now.byName().get(name)))
                .collect(Collectors.joining(" and "));
        add(
            type,
            "the reservation of "
                + range
                + (users.isEmpty() ? " is gone" : " is taken by " + users));
      }
    }
  }

  private void compare(FieldDescriptor old, FieldDescriptor now) {
    String field = old.getFullName();
    compare(field, "JSON name", quoted(old.getJsonName()), quoted(now.getJsonName()));
    if (!oneof(old).equals(oneof(now)) && !isOneofOnlyRenamed(old, now)) {
      add(field, "moved from " + oneof(old) + " to " + oneof(now));
      compare(field, "type", valueType(old), valueType(now));
    } else if (!type(old).equals(type(now))) {
      compare(field, "type", type(old), type(now));
    } else if (!old.isRepeated() && old.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
      compare(field, "default", defaultValue(old), defaultValue(now));
    }
  }

  private static String oneof(FieldDescriptor field) {
    OneofDescriptor oneof = field.getRealContainingOneof();
    return oneof == null ? "no oneof" : "oneof " + oneof.getName();
  }

  /** Neither encoding has the name of a oneof: what counts is which fields exclude each other. */
  private static boolean isOneofOnlyRenamed(FieldDescriptor old, FieldDescriptor now) {
    return old.getRealContainingOneof() != null
        && now.getRealContainingOneof() != null
        && alternatives(old, now.getContainingType())
            .equals(alternatives(now, old.getContainingType()));
  }

  private static Set<String> alternatives(FieldDescriptor field, Descriptor alsoIn) {
    return field.getRealContainingOneof().getFields().stream()
        .map(FieldDescriptor::getName)
        .filter(name -> alsoIn.findFieldByName(name) != null)
        .collect(Collectors.toSet());
  }

  /** With "optional" where it matters: without it, a zero cannot be told from no value. */
  private static String type(FieldDescriptor field) {
    if (field.isRequired()) {
      return "required " + valueType(field);
    }
    if (field.isRepeated()) {
      return (field.isMapField() ? "" : "repeated ") + valueType(field);
    }
    boolean isOptional =
        field.hasPresence()
            && field.getRealContainingOneof() == null
            && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE;
    return (isOptional ? "optional " : "") + valueType(field);
  }

  private static String valueType(FieldDescriptor field) {
    if (field.isMapField()) {
      return field.getMessageType().getFields().stream()
          .map(SchemaChanges::valueType)
          .collect(Collectors.joining(", ", "map<", ">"));
    }
    return switch (field.getType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case GROUP -> "group " + field.getMessageType().getFullName();
      case ENUM -> "enum " + field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }

  private static String defaultValue(FieldDescriptor field) {
    return field.getDefaultValue() instanceof EnumValueDescriptor value
        ? Integer.toString(value.getNumber())
        : MessageText.ASCII.value(field, field.getDefaultValue());
  }

  private static String quoted(String text) {
    return MessageText.ASCII.quoted(text);
  }

  private void compare(String subject, String aspect, String old, String now) {
    if (!old.equals(now)) {
      add(subject, aspect + " changed from " + old + " to " + now);
    }
  }

  private void add(String subject, String change) {
    found.add(subject + ": " + change);
  }

  private List<String> bounded() {
    int rest = found.size() - PluggedLimits.SCHEMA_CHANGES_MAX;
    if (rest > 0) {
      found.subList(PluggedLimits.SCHEMA_CHANGES_MAX, found.size()).clear();
      found.add("and " + rest + " more");
    }
    return List.copyOf(found);
  }
}
