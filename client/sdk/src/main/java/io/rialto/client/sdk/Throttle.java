package io.rialto.client.sdk;

import io.rialto.client.sdk.RetryingCall.RefusalNote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The calls that wait for one rate limit of one login. Loop thread only.
 *
 * <ul>
 *   <li><b>Paused.</b> A throttle begins here, and every refusal leads here. No call is admitted.
 *       When the time that the latest refusal has named is over, it is <i>admitting</i>, with one
 *       permit.
 *   <li><b>Admitting.</b> Each call that is admitted uses a permit. Those that pass add more, as in
 *       TCP's slow start, so that a high limit is used in full. If nothing happens for {@link
 *       #STALL_MILLIS}, it adds permits for the calls that wait, or is <i>ended</i> if there is
 *       none.
 *   <li><b>Ended.</b> {@link Throttles} has dropped it, so calls go freely. The next refusal makes
 *       a new one.
 * </ul>
 *
 * <p>Kinds of calls take turns, so that a cancel does not wait behind all orders. Within a kind,
 * the oldest call is first. A call leaves the queue when it is too late for another attempt.
 */
final class Throttle {
  static final long TICK_MILLIS = 100;

  /** If no call has passed or been refused for so long, the admitted ones are slow: more go. */
  private static final long STALL_MILLIS = 500;

  /** One call tries at least this often, since the limit may have been raised. */
  private static final long PAUSE_MILLIS_MAX = 10_000;

  /** More than a client sends at once. */
  private static final int PERMITS_MAX = 4_096;

  private record Lane(String kind, NavigableSet<ThrottledCall> calls) {}

  private final Wires wires;
  private final Throttles.Limit limit;
  private final Runnable whenIdle;

  /** The one whose turn it is comes first. */
  private final List<Lane> lanes = new ArrayList<>();

  private RefusalNote refusal;

  /** Counts the refusals. A call that was admitted before the latest one proves nothing. */
  private long round;

  private boolean isPaused;
  private int permits;
  private int passed;
  private long admittedNanos;

  Throttle(Wires wires, Throttles.Limit limit, Runnable whenIdle) {
    this.wires = wires;
    this.limit = limit;
    this.whenIdle = whenIdle;
    wires.loop().after(TICK_MILLIS, this::tick);
  }

  /** The latest one. */
  RefusalNote refusal() {
    return refusal;
  }

  /** Pauses all calls. The refused call's kind has the next turn. */
  void refused(RefusalNote note, String kind) {
    refusal = note;
    isPaused = true;
    permits = 0;
    passed = 0;
    Lane lane = laneOf(kind);
    lanes.remove(lane);
    lanes.add(0, lane);
    long pause = ++round;
    wires
        .loop()
        .after(
            Math.min(PAUSE_MILLIS_MAX, wires.pace().jittered(Math.max(1, note.retryAfterMillis()))),
            () -> {
              if (pause == round) {
                isPaused = false;
                grant(1);
              }
            });
  }

  /** A call that was admitted in that round has not been refused. */
  void passed(long admittedIn) {
    if (admittedIn == round) {
      grant(passed++ == 0 ? 1 : 2);
    }
  }

  /** Admits the call now and returns true, or queues it. */
  boolean enter(ThrottledCall call) {
    if (permits > 0 && isEmpty()) {
      admit(call);
      return true;
    }
    laneOf(call.kind()).calls().add(call);
    return false;
  }

  void remove(ThrottledCall call) {
    laneOf(call.kind()).calls().remove(call);
  }

  private void grant(int more) {
    permits = Math.min(PERMITS_MAX, permits + more);
    admittedNanos = wires.now();
    while (permits > 0 && !isEmpty() && !wires.isClosed()) {
      Lane lane = lanes.remove(0);
      lanes.add(lane);
      ThrottledCall call = lane.calls().pollFirst();
      if (call != null && call.hasExpired()) {
        call.expire(refusal);
      } else if (call != null) {
        admit(call);
        call.resume();
      }
    }
  }

  private void admit(ThrottledCall call) {
    permits--;
    admittedNanos = wires.now();
    call.admitted(this, round);
  }

  private void tick() {
    if (wires.isClosed()) {
      return;
    }
    lanes.stream()
        .flatMap(lane -> lane.calls().stream())
        .filter(ThrottledCall::hasExpired)
        .toList()
        .forEach(call -> call.expire(refusal));
    if (!isPaused && wires.now() - admittedNanos >= STALL_MILLIS * Wires.NANOS_PER_MILLI) {
      if (isEmpty()) {
        whenIdle.run();
        return;
      }
      // The limit on commands refuses at once, so they have passed. An order meets the limit on
      // lookups only after its user's earlier ones have their prices.
      passed = Math.min(PERMITS_MAX, Math.max(1, 2 * passed));
      grant(limit == Throttles.Limit.COMMANDS ? passed : 1);
    }
    wires.loop().after(TICK_MILLIS, this::tick);
  }

  private boolean isEmpty() {
    return lanes.stream().allMatch(lane -> lane.calls().isEmpty());
  }

  private Lane laneOf(String kind) {
    for (Lane lane : lanes) {
      if (lane.kind().equals(kind)) {
        return lane;
      }
    }
    Lane lane = new Lane(kind, new TreeSet<>(Comparator.comparingLong(ThrottledCall::order)));
    lanes.add(lane);
    return lane;
  }
}
