package io.rialto.node.cluster.peers;

import io.grpc.ManagedChannel;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.trading.Leader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * How the other nodes are reached. What nodes tell each other has a connection of its own, so that
 * it never waits behind callers' calls that are passed on. Thread-safe.
 */
public final class NodeConnections implements AutoCloseable {
  /** Never dialled: its channel is shut down before the first call. */
  private static final String REMOVED = "localhost:0";

  private final Leaders leaders;
  private final Executor executor;
  private final Transport transport;

  // Guarded by this; both by endpoint.
  private final Map<String, ManagedChannel> peers = new HashMap<>();
  private final Map<String, ForwardingChannels> lines = new HashMap<>();

  public NodeConnections(Leaders leaders, Executor executor, Transport transport) {
    this.leaders = leaders;
    this.executor = executor;
    this.transport = transport;
  }

  /**
   * The channel for what nodes tell each other, to one of {@link Leaders#others}. Its callbacks run
   * on the connection's thread and must not block. If the node has been removed since the caller
   * listed it, every call fails with UNAVAILABLE.
   */
  public synchronized ManagedChannel peer(String otherId) {
    String endpoint = leaders.endpoint(otherId);
    return endpoint == null ? peerAt(REMOVED).shutdownNow() : peerAt(endpoint);
  }

  public synchronized ManagedChannel peerAt(String endpoint) {
    return peers.computeIfAbsent(endpoint, at -> transport.to(at).directExecutor().build());
  }

  /** The connections on which calls are passed on to the leader. */
  public synchronized ForwardingChannels linesTo(Leader leader) {
    return lines.computeIfAbsent(
        leader.getEndpoint(),
        endpoint ->
            new ForwardingChannels(
                () ->
                    transport
                        .to(endpoint)
                        .executor(executor)
                        .maxInboundMessageSize(TransportLimits.MESSAGE_BYTES_RECEIVED_MAX)
                        .build()));
  }

  /**
   * A node that was away for long must not be waited for as long again: one of {@link
   * Leaders#others}.
   */
  void reconnect(String otherId) {
    // Without the lock: the channel may use this thread for what else it has to do.
    channelsTo(otherId).forEach(ManagedChannel::resetConnectBackoff);
  }

  /**
   * Makes further calls use new connections, and lets those in flight finish. A node judges a
   * certificate once for each connection, so only a new one ends a refusal.
   */
  void replaceAll(String otherId) {
    channelsTo(otherId).forEach(ManagedChannel::enterIdle);
  }

  /** The same for {@link #peer} alone, where no long stream keeps the old connection open. */
  void replacePeer(String otherId) {
    peer(otherId).enterIdle();
  }

  private synchronized List<ManagedChannel> channelsTo(String otherId) {
    List<ManagedChannel> channels = new ArrayList<>(List.of(peer(otherId)));
    ForwardingChannels toOther = lines.get(leaders.endpoint(otherId));
    if (toOther != null) {
      channels.addAll(toOther.channels());
    }
    return channels;
  }

  @Override
  public synchronized void close() {
    peers.values().forEach(ManagedChannel::shutdownNow);
    peers.clear();
    lines.values().forEach(ForwardingChannels::close);
    lines.clear();
  }
}
