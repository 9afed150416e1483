package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** A node's Raft address and client address, each as host:port. */
public record NodeAddresses(String raftEndpoint, String endpoint) {

  /** Reads RAFTHOST:PORT/HOST:PORT, or throws {@link IllegalArgumentException}. */
  public static NodeAddresses parse(String text) {
    List<String> parts = List.of(text.split("/", -1));
    if (parts.size() != 2
        || !parts.stream().allMatch(NodeAddresses::isEndpoint)
        || parts.get(0).equals(parts.get(1))) {
      throw new IllegalArgumentException(
          "'" + text + "' is not RAFTHOST:PORT/HOST:PORT, with two different ports");
    }
    return new NodeAddresses(parts.get(0), parts.get(1));
  }

  private static boolean isEndpoint(String text) {
    try {
      URI uri = new URI("//" + text);
      return text.equals(uri.getHost() + ":" + uri.getPort())
          && uri.getPort() >= 1
          && uri.getPort() <= 65_535;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  /** That node at these addresses. */
  ClusterFile.Node of(ClusterFile.Node node) {
    return new ClusterFile.Node(
        node.id(), raftEndpoint, endpoint, node.processId(), node.log(), node.data());
  }

  @Override
  public String toString() {
    return raftEndpoint + "/" + endpoint;
  }
}
