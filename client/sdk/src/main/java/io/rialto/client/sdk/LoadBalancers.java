package io.rialto.client.sdk;

import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;

/** Restores gRPC's default load balancer, which a fat jar loses unless service files are merged. */
final class LoadBalancers {

  private LoadBalancers() {}

  static void registerDefault() {
    LoadBalancerRegistry registry = LoadBalancerRegistry.getDefaultRegistry();
    if (registry.getProvider("pick_first") != null) {
      return;
    }
    try {
      // By name: a direct dependency on grpc-core would displace the application's version of it.
      registry.register(
          Class.forName("io.grpc.internal.PickFirstLoadBalancerProvider")
              .asSubclass(LoadBalancerProvider.class)
              .getConstructor()
              .newInstance());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.toString(), e);
    }
  }
}
