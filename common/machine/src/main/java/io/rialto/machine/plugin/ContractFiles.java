package io.rialto.machine.plugin;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import io.rialto.machine.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/** A {@link Contract} as the descriptors of its .proto files, for a client that has no jar. */
public final class ContractFiles {
  private ContractFiles() {}

  /** Each file follows those that it imports, so the service's own is the last. */
  public static List<ByteString> of(Contract contract) {
    Map<String, ByteString> files = new LinkedHashMap<>();
    add(contract.schema(), files);
    return List.copyOf(files.values());
  }

  private static void add(FileDescriptor file, Map<String, ByteString> files) {
    if (!files.containsKey(file.getName())) {
      file.getDependencies().forEach(imported -> add(imported, files));
      files.put(file.getName(), file.toProto().toByteString());
    }
  }

  /**
   * The reverse, with dynamic messages.
   *
   * @throws IllegalArgumentException if the files are not those of that state machine
   */
  public static Contract parse(String name, List<ByteString> files, boolean takesLargeRequests) {
    SequencedMap<String, FileDescriptor> built = new LinkedHashMap<>();
    for (ByteString bytes : files) {
      FileDescriptorProto file = Messages.parse(FileDescriptorProto.parser(), bytes);
      built.put(file.getName(), build(file, built));
    }
    ServiceDescriptor service =
        built.sequencedValues().reversed().stream()
            .limit(1)
            .flatMap(file -> file.getServices().stream())
            .filter(declared -> declared.getName().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the schema has no service " + name));
    return Contract.of(name, service, takesLargeRequests, DynamicMessage::getDefaultInstance);
  }

  private static FileDescriptor build(FileDescriptorProto file, Map<String, FileDescriptor> built) {
    try {
      return FileDescriptor.buildFrom(
          file,
          file.getDependencyList().stream()
              .map(built::get)
              .filter(Objects::nonNull)
              .toArray(FileDescriptor[]::new),
          // Generated code may leave out an import that only options use.
          true);
    } catch (DescriptorValidationException e) {
      throw new IllegalArgumentException("the schema is invalid: " + e.getMessage(), e);
    }
  }
}
