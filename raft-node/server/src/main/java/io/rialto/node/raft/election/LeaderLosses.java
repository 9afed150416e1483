package io.rialto.node.raft.election;

import io.rialto.node.raft.LeaderLoss;
import io.rialto.node.raft.RaftLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Who has lost which leader lately, and whose call the next election is: of a majority that have
 * lost the same leader, the one whose log reaches furthest. So the votes are not split, and a node
 * that alone has lost its connection changes nothing. One thread.
 *
 * <p>Ties go to the higher applied index, and then to the first name.
 */
final class LeaderLosses {
  private final Supplier<? extends Set<String>> voters;
  private final Map<String, Heard> byNode = new HashMap<>();

  private record Heard(LeaderLoss loss, long nanos) {}

  /**
   * @param voters the ids of the members that have a vote, this one's too, as they are at the
   *     moment
   */
  LeaderLosses(Supplier<? extends Set<String>> voters) {
    this.voters = voters;
  }

  /** Replaces what the same node said before; what others than members say is dropped. */
  void heard(LeaderLoss loss, long nowNanos) {
    if (voters.get().contains(loss.nodeId())) {
      byNode.put(loss.nodeId(), new Heard(loss, nowNanos));
    }
  }

  /** Whether the node that says this should call the election now. */
  boolean fallsTo(LeaderLoss own, long nowNanos) {
    List<LeaderLoss> others =
        byNode.values().stream()
            .filter(heard -> isFresh(heard, nowNanos))
            .map(Heard::loss)
            .filter(loss -> loss.isSameAs(own) && !loss.nodeId().equals(own.nodeId()))
            .toList();
    int majority = voters.get().size() / 2 + 1;
    return voters.get().contains(own.nodeId())
        && others.size() + 1 >= majority
        && others.stream().allMatch(own::precedes);
  }

  /** An old loss may have healed; who said it does not take it back. */
  private static boolean isFresh(Heard heard, long nowNanos) {
    return nowNanos - heard.nanos()
        <= TimeUnit.MILLISECONDS.toNanos(RaftLimits.LEADER_LOSS_MILLIS_MAX);
  }
}
