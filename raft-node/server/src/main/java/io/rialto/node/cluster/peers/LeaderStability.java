package io.rialto.node.cluster.peers;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.raft.Leadership;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Measures {@code NodeStatus.leader_stable_millis}: for how long nothing has happened that could
 * strand a call at this node. It is the shortest of three times: since the term or the leader
 * changed, for how long this node has kept applying entries, and for how long it has kept reaching
 * the leader's client port, to which it forwards calls.
 *
 * <p>A leader commits an entry at least once a second, so the second time ends when it has stalled
 * or lost its quorum, and neither load nor an entry of many slow rules ends it. Thread-safe.
 */
public final class LeaderStability {
  private record Announced(Leadership leadership, long nanos) {}

  private final String nodeId;
  private final ToLongFunction<String> reachedForMillis;
  private final NodeClock clock;
  private final Streak applying;
  private volatile Announced announced;
  private volatile boolean isStopping;

  /**
   * @param reachedForMillis for how long another node's client port has kept answering
   */
  LeaderStability(String nodeId, ToLongFunction<String> reachedForMillis, NodeClock clock) {
    this.nodeId = nodeId;
    this.reachedForMillis = reachedForMillis;
    this.clock = clock;
    applying = new Streak(clock);
    announced = new Announced(new Leadership(false, 0, null), clock.nanos());
  }

  /** To be called before Ratis starts, so that no change of leadership is missed. */
  public static LeaderStability watch(Peers peers, NodeClock clock) {
    LeaderStability stability =
        new LeaderStability(peers.leaders().nodeId(), peers.clocks()::heardForMillis, clock);
    peers.machine().onLeadershipChange(stability::leadershipChanged);
    peers.machine().onApplied(entry -> stability.applied());
    peers.machine().blueprint().onRuleProgress(stability::applied);
    return stability;
  }

  void leadershipChanged(Leadership now) {
    announced = new Announced(now, clock.nanos());
  }

  void applied() {
    applying.extend();
  }

  /** From now on the time is 0. */
  public void stop() {
    isStopping = true;
  }

  /**
   * The time at this moment; 0 if a call that waits here may be stranded.
   *
   * @param now what Ratis says at this moment; the announcement of a change may still be on its way
   */
  public long millis(Leadership now) {
    Announced latest = announced;
    if (isStopping || now.leaderId() == null || !now.equals(latest.leadership())) {
      return 0;
    }
    long millis =
        Math.min(TimeUnit.NANOSECONDS.toMillis(clock.nanos() - latest.nanos()), applying.millis());
    if (now.leaderId().equals(nodeId)) {
      return now.leading() ? millis : 0;
    }
    return Math.min(millis, reachedForMillis.applyAsLong(now.leaderId()));
  }
}
