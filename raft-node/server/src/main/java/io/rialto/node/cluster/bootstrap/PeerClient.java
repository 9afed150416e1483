package io.rialto.node.cluster.bootstrap;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.member.Member;
import io.rialto.node.member.OwnCluster;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the public ports of other nodes, for a node that bootstraps, joins or is rebuilt.
 * Callers choose the deadline, and whether the connection is kept. Thread-safe.
 */
public final class PeerClient {
  private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);

  private final Transport transport;
  private final Map<String, ManagedChannel> channels = new HashMap<>();

  public PeerClient(Transport transport) {
    this.transport = transport;
  }

  /** The same channel for each call, until {@link #disconnect}. */
  public ManagedChannel channel(Member member) {
    return channel(member.service().toString());
  }

  public synchronized ManagedChannel channel(String endpoint) {
    return channels.computeIfAbsent(endpoint, this::connect);
  }

  /** Runs blocking calls on a new connection to host:port, and closes it. */
  <T> T callOnce(String endpoint, Function<ManagedChannel, T> calls) {
    ManagedChannel channel = connect(endpoint);
    try {
      return calls.apply(channel);
    } finally {
      channel.shutdownNow();
    }
  }

  private ManagedChannel connect(String endpoint) {
    return transport.to(endpoint).directExecutor().build();
  }

  /** Empty if nobody answers in time. The caller must check who has answered. Blocks. */
  public static Optional<NodeStatus> status(String id, ManagedChannel channel, long timeoutMillis) {
    try {
      return Optional.of(
          ClusterGrpc.newBlockingStub(channel)
              .withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS)
              .status(StatusRequest.getDefaultInstance()));
    } catch (StatusRuntimeException noAnswer) {
      LOG.debug("{} does not answer", id, noAnswer);
      return Optional.empty();
    }
  }

  /** False if another node, or a node of another cluster, has answered at a member's address. */
  public static boolean isFrom(NodeStatus status, OwnCluster cluster, String nodeId) {
    return cluster.includes(status) && status.getNodeId().equals(nodeId);
  }

  /** Closes the kept channels, which fails the calls in flight on them. */
  public synchronized void disconnect() {
    channels.values().forEach(ManagedChannel::shutdownNow);
    channels.clear();
  }
}
