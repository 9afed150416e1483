package io.rialto.node.ingress.methods;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.rpc.ErrorDetailsProto;
import com.google.rpc.StatusProto;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.reflection.v1.ServerReflectionProto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What gRPC's reflection shows. It finds files only through the services and their imports, and its
 * clients tell files apart by name.
 */
public final class Reflection {
  private static final String RENAMED = "state-machine/";

  private final Map<String, FileDescriptor> nodeFiles = new HashMap<>();

  Reflection(List<ServerServiceDefinition> ofNode) {
    for (ServerServiceDefinition service : ofNode) {
      if (service.getServiceDescriptor().getSchemaDescriptor()
          instanceof ProtoFileDescriptorSupplier schema) {
        add(schema.getFileDescriptor());
      }
    }
  }

  private void add(FileDescriptor file) {
    if (nodeFiles.putIfAbsent(file.getName(), file) == null) {
      file.getDependencies().forEach(this::add);
    }
  }

  /** The reflection service, which also knows the types in the details of a status. */
  public static BindableService service() {
    FileDescriptor imports =
        build(
            FileDescriptorProto.newBuilder().setName("rialto/reflection.proto"),
            List.of(
                ServerReflectionProto.getDescriptor(),
                StatusProto.getDescriptor(),
                ErrorDetailsProto.getDescriptor()));
    ServerServiceDefinition plain = ProtoReflectionServiceV1.newInstance().bindService();
    ServiceDescriptor.Builder described =
        ServiceDescriptor.newBuilder(plain.getServiceDescriptor().getName())
            .setSchemaDescriptor((ProtoFileDescriptorSupplier) () -> imports);
    plain.getServiceDescriptor().getMethods().forEach(described::addMethod);
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(described.build());
    plain.getMethods().forEach(service::addMethod);
    return service::build;
  }

  /** A state machine's schema, with other names for those files that the node has too. */
  ProtoFileDescriptorSupplier schemaOf(FileDescriptor file) {
    FileDescriptor shown = keptApart(file, new HashMap<>());
    return () -> shown;
  }

  private FileDescriptor keptApart(FileDescriptor file, Map<FileDescriptor, FileDescriptor> done) {
    if (!done.containsKey(file)) {
      List<FileDescriptor> imports =
          file.getDependencies().stream().map(imported -> keptApart(imported, done)).toList();
      FileDescriptor ofNode = nodeFiles.get(file.getName());
      boolean hasSameImports = imports.equals(file.getDependencies());
      boolean collides =
          ofNode != null && !(hasSameImports && ofNode.toProto().equals(file.toProto()));
      String name = collides ? RENAMED + file.getName() : file.getName();
      done.put(
          file,
          hasSameImports && !collides
              ? file
              : build(file.toProto().toBuilder().setName(name), imports));
    }
    return done.get(file);
  }

  private static FileDescriptor build(
      FileDescriptorProto.Builder file, List<FileDescriptor> imports) {
    file.clearDependency().addAllDependency(imports.stream().map(FileDescriptor::getName).toList());
    try {
      return FileDescriptor.buildFrom(file.build(), imports.toArray(FileDescriptor[]::new), true);
    } catch (DescriptorValidationException e) {
      throw new IllegalStateException("a valid schema stays so under other file names", e);
    }
  }
}
