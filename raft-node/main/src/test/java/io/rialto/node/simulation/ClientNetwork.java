package io.rialto.node.simulation;

import io.rialto.client.sdk.ClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The nodes as clients find them: by endpoint. */
final class ClientNetwork {
  private final World world;
  private final Map<String, NodeService> services = new LinkedHashMap<>();

  ClientNetwork(World world, List<SimulatedNode> nodes) {
    this.world = world;
    nodes.forEach(node -> services.put(endpointOf(node.id()), new NodeService(world, node)));
  }

  static String endpointOf(String nodeId) {
    return nodeId + ":7001";
  }

  NodeService service(String endpoint) {
    return services.get(endpoint);
  }

  /** For a client that lives for one call. Now and then it has no login though it needs one. */
  ClientOptions optionsOfOneCall(String user, Duration deadline) {
    ClientOptions options = options(user, deadline);
    return world.authenticates() && world.chance().percent(10) ? options.withToken("") : options;
  }

  /** For a client that tries a random node first, and logs in if the run has authentication. */
  ClientOptions options(String user, Duration deadline) {
    List<String> endpoints = new ArrayList<>(services.keySet());
    Collections.rotate(endpoints, world.chance().below(endpoints.size()));
    ClientOptions options = ClientOptions.of(endpoints).withDeadline(deadline);
    return world.authenticates() ? options.withLogIn(user, "password") : options;
  }
}
