package io.rialto.node.raft.ratis;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.proto.cluster.PeerLink;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that this voter reaches the other voters' Raft ports. Followers send each other nothing,
 * so a wrong address would otherwise show only when an election needs it.
 *
 * <p>The results go to the log and the status, and must decide nothing. Each peer has a thread, so
 * that one that hangs delays no other's check. Thread-safe.
 *
 * <p>A check uses the addresses and certificates of the Raft server, and passes if the expected
 * node id and cluster id answer in time. A peer is logged after two failures in a row, and again
 * when it is back. One that has never answered is logged only after 20 s, because nodes do not
 * start at the same moment. Learners and read replicas take no part. Only every 30th check opens a
 * new connection, so a fault that stops only handshakes, such as an expired certificate, can take a
 * minute to show.
 */
public final class PeerMonitor implements AutoCloseable {
  /** The pause between a voter's checks of another voter's Raft port. */
  private static final long PEER_CHECK_MILLIS = 2_000;

  /** The same after a failure. */
  private static final long PEER_CHECK_AGAIN_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);

  private final RaftGroupMemberId self;
  private final Membership membership;
  private final GrpcTlsConfig tls;
  private final Map<Target, Watch> watches = new ConcurrentHashMap<>();
  private boolean isClosed;

  private record Target(String id, String address) {}

  private record Watch(PeerHistory history, Thread thread) {}

  public PeerMonitor(RaftGroupMemberId self, Membership membership, Parameters parameters) {
    this.self = self;
    this.membership = membership;
    tls = GrpcConfigKeys.TLS.conf(parameters);
  }

  /** Follows the current voters, at the addresses that the server uses. Does no I/O. */
  public synchronized void refresh(RaftServer server) {
    Set<Target> targets = new HashSet<>();
    if (!isClosed && membership.has(membership.nodeId())) {
      Map<String, String> used = PeerAddresses.inUse(server);
      for (Member voter : membership.others()) {
        targets.add(new Target(voter.id(), used.getOrDefault(voter.id(), voter.raft().toString())));
      }
    }
    watchOnly(targets);
  }

  private void watchOnly(Set<Target> targets) {
    for (Target target : List.copyOf(watches.keySet())) {
      if (!targets.contains(target)) {
        watches.remove(target).thread().interrupt();
      }
    }
    targets.forEach(target -> watches.computeIfAbsent(target, this::start));
  }

  private Watch start(Target target) {
    PeerHistory history = new PeerHistory(target.id(), target.address(), System.nanoTime());
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("raft-check-" + target.id())
            .start(() -> watch(target, history));
    return new Watch(history, thread);
  }

  private void watch(Target target, PeerHistory history) {
    try (PeerProbe probe =
        new PeerProbe(self, membership.cluster(), target.id(), target.address(), tls)) {
      while (true) {
        long beganNanos = System.nanoTime();
        Optional<String> error = probe.check();
        if (Thread.interrupted()) {
          return;
        }
        if (error.isPresent()) {
          history.failed(error.get(), beganNanos).ifPresent(LOG::warn);
        } else {
          history.reached().ifPresent(LOG::info);
        }
        TimeUnit.MILLISECONDS.sleep(
            error.isPresent() ? PEER_CHECK_AGAIN_MILLIS : PEER_CHECK_MILLIS);
      }
    } catch (InterruptedException stopped) {
      LOG.debug("the checks of {} end", target.id(), stopped);
    }
  }

  /** The latest results, by id. */
  public List<PeerLink> links() {
    return watches.values().stream()
        .map(watch -> watch.history().report(System.nanoTime()))
        .sorted(Comparator.comparing(PeerLink::getNodeId))
        .toList();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    watchOnly(Set.of());
  }
}
