package io.rialto.node.options;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.transport.Transport;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * How a node is reached.
 *
 * @param nodeId this node's id
 * @param listen where the public services are served; port 0 takes a free one
 * @param endpoints host:port of each node's public services by node id, for forwarding and for
 *     leader hints; looked at anew with each use
 * @param clock the node's clocks
 * @param recoveredFor the life of the cluster for which this node's data was recovered; 0 if it
 *     never was
 * @param transport how this node speaks with others
 * @param recoveryPassword with which root is to come in once this node leads
 * @param dataDirectory the node's, where archive objects are cached
 * @param heapBytes of which parts of the state get their shares
 */
public record IngressOptions(
    String nodeId,
    InetSocketAddress listen,
    Map<String, String> endpoints,
    NodeClock clock,
    LongSupplier recoveredFor,
    Transport transport,
    Optional<String> recoveryPassword,
    Path dataDirectory,
    long heapBytes) {

  /** In plain text as with {@code --open}, and without a data directory of its own. */
  public IngressOptions(
      String nodeId,
      InetSocketAddress listen,
      Map<String, String> endpoints,
      NodeClock clock,
      long recoveredFor,
      long heapBytes) {
    this(
        nodeId,
        listen,
        endpoints,
        clock,
        () -> recoveredFor,
        Transport.plainText().open(),
        Optional.empty(),
        Path.of(System.getProperty("java.io.tmpdir"), "rialto-" + UUID.randomUUID()),
        heapBytes);
  }

  /** Without the recovery password. */
  @Override
  public String toString() {
    return nodeId + " on " + listen;
  }
}
