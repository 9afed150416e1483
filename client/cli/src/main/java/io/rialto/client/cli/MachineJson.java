package io.rialto.client.cli;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.rialto.machine.plugin.Contract;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Protocol Buffers JSON for a state machine's requests and replies. Thread-safe.
 *
 * @param types what an {@code Any} can hold: the messages of the machine's schema, of the files
 *     that it imports, and the well-known types
 */
public record MachineJson(TypeRegistry types) {

  public static MachineJson of(Contract machine) {
    // Each brings the other messages of its file.
    TypeRegistry.Builder types =
        TypeRegistry.newBuilder()
            .add(
                List.of(
                    Any.getDescriptor(),
                    Duration.getDescriptor(),
                    Empty.getDescriptor(),
                    FieldMask.getDescriptor(),
                    Int64Value.getDescriptor(),
                    Struct.getDescriptor(),
                    Timestamp.getDescriptor()));
    add(machine.schema(), types, new HashSet<>());
    return new MachineJson(types.build());
  }

  /** The registry finds a file's imports only if the file has a message itself. */
  private static void add(FileDescriptor file, TypeRegistry.Builder types, Set<String> seen) {
    if (seen.add(file.getName())) {
      types.add(file.getMessageTypes());
      file.getDependencies().forEach(imported -> add(imported, types, seen));
    }
  }

  public JsonFormat.Parser parser() {
    return JsonFormat.parser().usingTypeRegistry(types);
  }

  public JsonFormat.Printer printer() {
    return JsonFormat.printer()
        .usingTypeRegistry(types)
        .alwaysPrintFieldsWithNoPresence()
        .omittingInsignificantWhitespace();
  }
}
