package io.rialto.node.sequencer;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.statemachine.RuleTimes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Caps the custom commands in a log entry by what earlier ones of their type have cost, since a
 * command's own cost shows only when it is applied. The aim is half of what fills an entry, and
 * {@link SequencerLimits#ENTRY_RULE_MILLIS} in rules as this node has timed them.
 *
 * <p>A type's first command goes alone. As in TCP's slow start, an entry then takes at most twice
 * as many of a type as recent entries have run, so a burst is measured before it fills one.
 *
 * <p>This is a forecast: commands that suddenly cost more than those before them can exceed it.
 * From storage format 9 on, the state machine bounds the entry's memory and row accesses as well.
 * It cannot bound the time, which differs between nodes. Used by the sequencer's thread.
 */
public final class MeasuredCap implements EntryCap {
  private static final double SHARE_MAX = 0.5;
  private static final long RULE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(SequencerLimits.ENTRY_RULE_MILLIS);
  private static final long WINDOW_NANOS =
      TimeUnit.MILLISECONDS.toNanos(SequencerLimits.CUSTOM_WINDOW_MILLIS);

  /** By the name of the request's type, of which the jar has a fixed number. */
  private final Map<String, History> histories = new HashMap<>();

  private final Map<String, Integer> countsInEntry = new HashMap<>();
  private double shareOfEntry;
  private long nanosOfEntry;

  /** What the callbacks of the latest entry took. */
  private long callbackNanos;

  /**
   * Every entry pays for a slow {@code timePassed}, so its commands get at least as long. That
   * takes two slow entries in a row, which an upgrade or a GC pause does not make.
   */
  private long nanosMax = RULE_NANOS;

  /** What is known of one type of command. */
  private static final class History {
    /** Of a full entry: the costliest command's, halved with each later entry. */
    private double share = SHARE_MAX;

    /**
     * The time of a rule, halved in the same way. It is an entry's mean, because the slowest
     * command is often the one that met a GC pause.
     */
    private long nanos;

    private boolean isMeasured;
    private int window;
    private long windowUsedNanos;

    int windowAt(long nowNanos) {
      boolean isCurrent = nowNanos - windowUsedNanos <= WINDOW_NANOS;
      return Math.max(SequencerLimits.CUSTOM_WINDOW_MIN, isCurrent ? window : 0);
    }

    void learn(Measured entry, long nowNanos) {
      // Duplicates say nothing of a cost. After a failover, they must not go one by one for that.
      if (entry.executed > 0 || !isMeasured) {
        share = Math.max(entry.share, share / 2);
      }
      if (entry.executed > 0) {
        nanos = Math.max(entry.nanos / entry.executed, nanos / 2);
        isMeasured = true;
      }
      int current = windowAt(nowNanos);
      if (4 * entry.executed >= current) {
        window = Math.max(current, 2 * entry.executed);
        windowUsedNanos = nowNanos;
      }
    }
  }

  /**
   * Commands of one type in one entry: how many ran, the largest share of one, and the time of all.
   */
  private record Measured(int executed, double share, long nanos) {
    static Measured of(Cost cost, long nanos) {
      return new Measured(
          cost.equals(Cost.NONE) ? 0 : 1,
          Math.max(
              (double) cost.bytes() / RuleLimits.ENTRY_FULL_BYTES,
              (double) cost.rowAccesses() / RuleLimits.ENTRY_FULL_ROW_ACCESSES),
          nanos);
    }

    Measured and(Measured other) {
      return new Measured(
          executed + other.executed, Math.max(share, other.share), nanos + other.nanos);
    }
  }

  @Override
  public void forget() {
    histories.clear();
    callbackNanos = 0;
    nanosMax = RULE_NANOS;
  }

  @Override
  public void beginEntry() {
    countsInEntry.clear();
    shareOfEntry = 0;
    nanosOfEntry = 0;
  }

  @Override
  public boolean admit(Waiting operation, int ahead, long nowNanos) {
    if (operation.command() == null || operation.isLookup()) {
      return true;
    }
    String type = typeOf(operation);
    History history = histories.computeIfAbsent(type, first -> new History());
    int count = countsInEntry.getOrDefault(type, 0);
    if (!countsInEntry.isEmpty()
        && (count >= history.windowAt(nowNanos)
            || shareOfEntry + history.share > SHARE_MAX
            || nanosOfEntry + history.nanos > nanosMax)) {
      return false;
    }
    countsInEntry.put(type, count + 1);
    shareOfEntry += history.share;
    nanosOfEntry += history.nanos;
    return true;
  }

  @Override
  public boolean mayOverflow() {
    return !countsInEntry.isEmpty();
  }

  @Override
  public void applied(List<Waiting> operations, List<Cost> costs, RuleTimes times, long nowNanos) {
    nanosMax = Math.max(RULE_NANOS, Math.min(callbackNanos, times.callbackNanos()));
    callbackNanos = times.callbackNanos();
    Map<String, Measured> byType = new HashMap<>();
    for (int at = 0; at < operations.size(); at++) {
      byType.merge(
          typeOf(operations.get(at)),
          Measured.of(costs.get(at), times.commandNanos(at)),
          Measured::and);
    }
    byType.keySet().retainAll(histories.keySet());
    byType.forEach((type, measured) -> histories.get(type).learn(measured, nowNanos));
  }

  private static String typeOf(Waiting operation) {
    return operation.command() == null ? "" : operation.command().getCall().getType();
  }
}
