package io.rialto.node.ingress;

import io.grpc.BindableService;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts an application's gRPC methods into the services that their schemas name. */
final class ApplicationMethods {
  private ApplicationMethods() {}

  /**
   * A method replaces the generated stub of its name. Those whose service is not among these get
   * one of their own.
   */
  static List<BindableService> addTo(
      List<BindableService> services, List<ServerMethodDefinition<?, ?>> methods) {
    Map<String, ServerMethodDefinition<?, ?>> left = new LinkedHashMap<>();
    methods.forEach(method -> left.put(method.getMethodDescriptor().getFullMethodName(), method));
    List<BindableService> all = new ArrayList<>();
    for (BindableService service : services) {
      ServerServiceDefinition bound = service.bindService();
      var merged = ServerServiceDefinition.builder(bound.getServiceDescriptor());
      for (ServerMethodDefinition<?, ?> stub : bound.getMethods()) {
        ServerMethodDefinition<?, ?> own =
            left.remove(stub.getMethodDescriptor().getFullMethodName());
        ServerMethodDefinition<?, ?> served = own == null ? stub : own;
        merged.addMethod(served);
      }
      all.add(merged::build);
    }
    left.values().stream()
        .collect(Collectors.groupingBy(method -> method.getMethodDescriptor().getServiceName()))
        .forEach(
            (name, ofService) -> {
              var added = ServerServiceDefinition.builder(name);
              ofService.forEach(added::addMethod);
              all.add(added::build);
            });
    return all;
  }
}
