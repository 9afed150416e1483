package io.rialto.node.raft.election;

import io.rialto.node.raft.RaftLimits;
import java.util.concurrent.TimeUnit;

/**
 * Detects a leader that has entries and applies none, because its disk or its machine hangs: the
 * engine sees that its log grows and its followers answer, and would let it lead for ever, while
 * nobody gets a reply. A leader whose rules keep returning is only slow, however long the entry
 * takes: its successor would have the same work.
 *
 * <p>Looks come about once a second; of a longer pause between two only a second counts, because
 * then the whole process stood still. Called by one thread.
 */
public final class LeaderStallDetector {
  private static final long LOOK_MILLIS_MAX = 1_000;

  private long appliedIndex;
  private long rulesCompleted;
  private long lookedNanos;
  private long standstillMillis;

  /**
   * Whether this node has led for too long without applying an entry or completing a rule.
   *
   * @param last the index of the latest entry in the log, committed or not
   * @param applied the index of the latest applied one
   * @param rules how many rules have returned in entries
   */
  public boolean isStalled(boolean leads, long last, long applied, long rules, long nowNanos) {
    boolean standsStill =
        leads && applied < last && applied == appliedIndex && rules == rulesCompleted;
    long sinceLookMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - lookedNanos);
    standstillMillis =
        standsStill ? standstillMillis + Math.min(sinceLookMillis, LOOK_MILLIS_MAX) : 0;
    appliedIndex = applied;
    rulesCompleted = rules;
    lookedNanos = nowNanos;
    return standstillMillis >= RaftLimits.APPLIED_MILLIS_MAX;
  }
}
