package io.rialto.node.raft.fitness;

import io.rialto.node.clock.ClockLimits;
import io.rialto.proto.cluster.ClockReading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What the other voters last said of themselves. Thread-safe. */
final class Peers {
  private static final long RECENT_NANOS =
      TimeUnit.MILLISECONDS.toNanos(2 * ClockLimits.CLOCK_READ_MILLIS);

  private record Heard(ClockReading reading, boolean isCaughtUp, long nanos) {}

  private final Supplier<List<String>> voters;
  private final Map<String, Heard> heard = new HashMap<>();
  private long appliedIndex;
  private long earlierAppliedIndex;

  Peers(Supplier<List<String>> voters) {
    this.voters = voters;
  }

  List<String> ids() {
    return voters.get();
  }

  /**
   * Called each second. A peer is caught up if it is where this node was at the call before last.
   */
  synchronized void appliedHere(long index) {
    earlierAppliedIndex = appliedIndex;
    appliedIndex = index;
    heard.keySet().retainAll(ids());
  }

  synchronized void read(String id, ClockReading reading, long nowNanos) {
    heard.put(
        id, new Heard(reading, reading.getAppliedLogIndex() >= earlierAppliedIndex, nowNanos));
  }

  synchronized List<ClockReading> recent(long nowNanos) {
    return heard.values().stream()
        .filter(peer -> nowNanos - peer.nanos() <= RECENT_NANOS)
        .map(Heard::reading)
        .toList();
  }

  /** Whether a peer could lead. One of an older release reports no problem, and so has none. */
  synchronized boolean isFit(String id, long nowNanos) {
    return keepsUp(id, nowNanos) && !heard.get(id).reading().getFitness().getUnfitToLead();
  }

  synchronized boolean keepsUp(String id, long nowNanos) {
    return wasHeardSince(id, nowNanos - RECENT_NANOS) && heard.get(id).isCaughtUp();
  }

  synchronized boolean wasHeardSince(String id, long nanos) {
    return heard.containsKey(id) && heard.get(id).nanos() - nanos >= 0;
  }
}
