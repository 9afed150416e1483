package io.rialto.node.sequencer;

import io.rialto.node.clock.ClockLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a leader from outrunning the nodes that follow it. The engine acknowledges what a majority
 * has synced, however far behind its followers apply it; but whoever succeeds the leader has to
 * apply all of that before anybody is answered, and a node that is far behind takes no snapshots.
 *
 * <p>The further the slowest follower is behind, in operations, the longer the leader waits before
 * its next entry; never longer than a bound. A node that does not answer, or is too far behind to
 * be judged, is not waited for. Nor is a straggler, until it has caught up: one that reports that
 * it is slow, or stays behind while a quorum keeps up.
 */
final class Pace {

  /** The latest entries, with which readings are compared. */
  private static final int MARKS_MAX = 4_096;

  private static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * @param leaderOperations how many the leader had applied at that moment; against the present
   *     count, a follower would seem behind by all that was applied since
   */
  private record Progress(
      long appliedIndex, long leaderOperations, boolean isSlow, long readNanos) {}

  private final Map<String, Progress> followers = new ConcurrentHashMap<>();

  /** How many operations had been applied after an entry, by its log index. */
  private final TreeMap<Long, Long> marks = new TreeMap<>();

  private final Map<String, Long> laggingSinceNanos = new HashMap<>();
  private final Set<String> stragglers = new HashSet<>();
  private volatile boolean hasNewReading;
  private volatile long operations;
  private boolean isPruned;

  /** A follower has said how far it has applied the log. Any thread. */
  void read(String node, long appliedIndex, boolean isSlow, long nowNanos) {
    followers.put(node, new Progress(appliedIndex, operations, isSlow, nowNanos));
    hasNewReading = true;
  }

  /** This node leads anew. The sequencer's thread, as all that follows. */
  void elected() {
    followers.clear();
    laggingSinceNanos.clear();
    stragglers.clear();
    marks.clear();
    operations = 0;
    isPruned = false;
  }

  /**
   * As how many operations an entry counts. A few slow rules put a follower as far behind as many
   * operations do. One entry alone is never a lag, however long it takes.
   */
  static int weight(int operations, long ruleNanos) {
    long freeNanos = TimeUnit.MILLISECONDS.toNanos(SequencerLimits.PACE_FREE_RULE_MILLIS);
    long byTime = SequencerLimits.PACE_FREE_OPERATIONS * Math.min(ruleNanos, freeNanos) / freeNanos;
    return (int) Math.max(operations, byTime);
  }

  /** An entry of this {@link #weight} has been applied here. */
  void applied(long index, int count) {
    long total = operations + count;
    operations = total;
    marks.put(index, total);
    if (marks.size() > MARKS_MAX) {
      marks.pollFirstEntry();
      isPruned = true;
    }
  }

  /** How many operations have been applied here in this term. */
  long operations() {
    return operations;
  }

  /** How long to wait after one entry before the next. */
  long holdNanos(long nowNanos) {
    if (hasNewReading) {
      hasNewReading = false;
      findStragglers(nowNanos);
    }
    long behind = 0;
    for (Map.Entry<String, Progress> follower : followers.entrySet()) {
      long lag = behind(follower.getValue());
      if (lag != UNKNOWN
          && !stragglers.contains(follower.getKey())
          && isWithin(
              SequencerLimits.PACE_READING_MILLIS_MAX, follower.getValue().readNanos, nowNanos)) {
        behind = Math.max(behind, lag);
      }
    }
    long over =
        Math.min(behind, SequencerLimits.PACE_FULL_OPERATIONS)
            - SequencerLimits.PACE_FREE_OPERATIONS;
    if (over <= 0) {
      return 0;
    }
    return TimeUnit.MILLISECONDS.toNanos(SequencerLimits.PACE_HOLD_MILLIS_MAX)
        * over
        / (SequencerLimits.PACE_FULL_OPERATIONS - SequencerLimits.PACE_FREE_OPERATIONS);
  }

  private void findStragglers(long nowNanos) {
    followers
        .values()
        .removeIf(
            follower -> !isWithin(2 * ClockLimits.CLOCK_READ_MILLIS, follower.readNanos, nowNanos));
    boolean quorumKeepsUp =
        2 * followers.values().stream().filter(this::keepsUp).count() >= followers.size();
    followers.forEach(
        (node, follower) -> {
          if (keepsUp(follower)) {
            stragglers.remove(node);
            laggingSinceNanos.remove(node);
          } else if (follower.isSlow) {
            stragglers.add(node);
          } else if (!quorumKeepsUp) {
            laggingSinceNanos.remove(node);
          } else if (!isWithin(
              SequencerLimits.PACE_STRAGGLER_MILLIS_MAX,
              laggingSinceNanos.computeIfAbsent(node, first -> nowNanos),
              nowNanos)) {
            stragglers.add(node);
          }
        });
  }

  private boolean keepsUp(Progress follower) {
    return behind(follower) <= SequencerLimits.PACE_FREE_OPERATIONS;
  }

  private static boolean isWithin(long millis, long sinceNanos, long nowNanos) {
    return nowNanos - sinceNanos <= TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private long behind(Progress follower) {
    if (follower.appliedIndex == 0) {
      return UNKNOWN;
    }
    Map.Entry<Long, Long> mark = marks.floorEntry(follower.appliedIndex);
    if (mark == null) {
      // Before the term's first entry: all of the term is still to do, and maybe more.
      return isPruned ? UNKNOWN : follower.leaderOperations;
    }
    return follower.leaderOperations - mark.getValue();
  }
}
