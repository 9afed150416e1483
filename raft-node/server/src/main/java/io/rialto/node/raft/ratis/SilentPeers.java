package io.rialto.node.raft.ratis;

import io.rialto.node.process.Schedulers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up connections to other nodes that have hung, and begins new ones.
 *
 * <p>When a network is cut, a connection over it hangs: nothing tells its ends. TCP then sends
 * again in ever longer intervals, and when the network is healed, the connection may sleep on for
 * as long as the cut has lasted. The engine (3.3.1) neither asks its connections whether they live
 * nor leaves one that is silent; a new one works as soon as the network does.
 */
public final class SilentPeers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SilentPeers.class);

  /** Longer than a request of the engine may take, and than a busy node is silent. */
  private static final long SILENT_MILLIS_MIN = 5_000;

  private final RaftServer server;
  private final Supplier<List<String>> others;
  private final long silentMillis;

  /**
   * Giving a connection up takes the engine up to a few seconds: the next attempts are not to wait
   * for it. There are few at once, as each comes {@link #silentMillis} after the one before.
   */
  private final ExecutorService renewals =
      Executors.newCachedThreadPool(Schedulers.daemonThreads("raft-renewal"));

  private final Map<RaftPeerId, Long> renewedNanos = new HashMap<>();
  private long ledNanos = System.nanoTime();

  /**
   * @param others the ids of the other members that have a vote, as they are at the moment
   */
  public SilentPeers(
      RaftServer server, Supplier<List<String>> others, Duration electionTimeoutMax) {
    this.server = server;
    this.others = others;
    // A new leader's followers start out silent for one timeout, and heartbeats scale with it.
    this.silentMillis = Math.max(SILENT_MILLIS_MIN, 2 * electionTimeoutMax.toMillis());
  }

  /** Looks whether another node has been silent for too long; called regularly by one thread. */
  public void look(DivisionInfo engine) {
    long nowNanos = System.nanoTime();
    if (engine.getLeaderId() != null) {
      ledNanos = nowNanos;
    }
    if (engine.isLeader()) {
      for (ServerRpcProto follower : RoleReport.of(engine).getLeaderInfo().getFollowerInfoList()) {
        if (follower.getLastRpcElapsedTimeMs() > silentMillis) {
          renew(RaftPeerId.valueOf(follower.getId().getId()), nowNanos);
        }
      }
    } else if (isLongAgo(ledNanos, nowNanos)) {
      // Votes are asked for over the same connections.
      others.get().forEach(other -> renew(RaftPeerId.valueOf(other), nowNanos));
    }
  }

  private boolean isLongAgo(long thenNanos, long nowNanos) {
    return nowNanos - thenNanos > TimeUnit.MILLISECONDS.toNanos(silentMillis);
  }

  private void renew(RaftPeerId peer, long nowNanos) {
    Long before = renewedNanos.get(peer);
    if (before == null || isLongAgo(before, nowNanos)) {
      renewedNanos.put(peer, nowNanos);
      renewals.execute(() -> renew(peer));
    }
  }

  private void renew(RaftPeerId peer) {
    LOG.debug("{} is silent: its connections are given up for new ones", peer);
    ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies().resetProxy(peer);
  }

  @Override
  public void close() {
    renewals.shutdownNow();
  }
}
