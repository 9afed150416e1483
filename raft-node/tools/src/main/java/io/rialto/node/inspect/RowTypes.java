package io.rialto.node.inspect;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import io.rialto.machine.plugin.Schema;
import io.rialto.node.offline.EntryText;
import io.rialto.node.plugged.MessageText;
import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message types that a user has named for key prefixes. A row does not record its type, and the
 * same bytes parse as many types, so none is guessed.
 */
final class RowTypes {
  static final RowTypes NONE = new RowTypes(Map.of());

  private final Map<String, Descriptor> byPrefix;
  private final MessageText text = new MessageText(Charset.defaultCharset());

  /** A {@code --row-type} that cannot be used. */
  static final class BadTypeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    BadTypeException(String why) {
      super("--row-type: " + why);
    }
  }

  private RowTypes(Map<String, Descriptor> byPrefix) {
    this.byPrefix = byPrefix;
  }

  /** Reads each as PREFIX=TYPE, or as TYPE for the empty prefix. */
  static RowTypes of(List<String> named, Schema schema) {
    Map<String, Descriptor> byPrefix = new HashMap<>();
    for (String pair : named) {
      // A key may contain the sign, and a type cannot.
      int sign = pair.lastIndexOf('=');
      String prefix = pair.substring(0, Math.max(0, sign));
      if (byPrefix.put(prefix, find(pair.substring(sign + 1), schema)) != null) {
        throw new BadTypeException("the prefix " + RowText.key(prefix) + " is named twice");
      }
    }
    return new RowTypes(byPrefix);
  }

  private static Descriptor find(String name, Schema schema) {
    Map<String, Descriptor> types = new TreeMap<>(schema.messages());
    // A rule can store these although no file imports them.
    Stream.of(
            Any.getDescriptor(),
            Duration.getDescriptor(),
            Empty.getDescriptor(),
            FieldMask.getDescriptor(),
            StringValue.getDescriptor(),
            Struct.getDescriptor(),
            Timestamp.getDescriptor())
        .flatMap(type -> type.getFile().getMessageTypes().stream())
        .forEach(type -> types.putIfAbsent(type.getFullName(), type));
    if (types.containsKey(name)) {
      return types.get(name);
    }
    List<String> fitting = types.keySet().stream().filter(key -> key.endsWith("." + name)).toList();
    if (fitting.size() > 1) {
      throw new BadTypeException(name + " can be " + String.join(" or ", fitting));
    }
    if (fitting.isEmpty()) {
      throw new BadTypeException(
          "the jar has no message "
              + RowText.key(name)
              + ". It has "
              + schema.messages().keySet().stream()
                  .filter(key -> !key.startsWith("google.protobuf."))
                  .collect(Collectors.joining(", ")));
    }
    return types.get(fitting.get(0));
  }

  /** As the type of the key's longest prefix; by field number if it has none. */
  String text(String key, ByteString row) {
    return byPrefix.keySet().stream()
        .filter(key::startsWith)
        .max(Comparator.comparingInt(String::length))
        .map(prefix -> text(byPrefix.get(prefix), row))
        .orElseGet(() -> EntryText.fields(row));
  }

  private String text(Descriptor type, ByteString row) {
    return text.of(type, row)
        .map(fields -> "as " + type.getFullName() + " " + fields)
        .orElseGet(() -> "is no " + type.getFullName() + ": " + EntryText.fields(row));
  }
}
