package io.rialto.client.sdk;

import io.grpc.Status;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.StatusRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds out whether a node that keeps calls waiting is frozen or cut off. If so, it drops the
 * node's connections, so that all calls and the command stream leave it together. At a node that
 * lives, it abandons the calls that are {@link LeaderStability#isOverdue overdue}. Loop thread
 * only.
 */
final class SilenceWatch {
  private static final long TICK_MILLIS = 100;

  private final Wires wires;
  private final String endpoint;

  /** When each was sent, oldest first. */
  private final Map<SentMark, Long> waiting = new LinkedHashMap<>();

  /** Silence before this does not count. */
  private long sinceNanos;

  private boolean isWatching;
  private boolean isProbing;

  SilenceWatch(Wires wires, String endpoint) {
    this.wires = wires;
    this.endpoint = endpoint;
  }

  /** A call that another node could serve begins to wait for its first reply. */
  void add(SentMark call) {
    if (waiting.isEmpty()) {
      sinceNanos = wires.now();
    }
    waiting.put(call, wires.now());
    if (!isWatching) {
      isWatching = true;
      // Not the whole silence yet, so that a call that is answered at once leaves no timer.
      wires.loop().after(0, this::check);
    }
  }

  void remove(SentMark call) {
    waiting.remove(call);
  }

  private void check() {
    abandonOverdue();
    isWatching = !waiting.isEmpty() && !wires.isClosed();
    if (!isWatching) {
      return;
    }
    if (!isProbing && millisUntilProbe() <= 0) {
      isProbing = true;
      probe(wires, endpoint, this::probed);
    }
    long oldestMillis = (wires.now() - waiting.values().iterator().next()) / Wires.NANOS_PER_MILLI;
    long millis = Math.max(TICK_MILLIS, wires.pace().silence() - oldestMillis);
    wires.loop().after(isProbing ? TICK_MILLIS : Math.min(millis, millisUntilProbe()), this::check);
  }

  private void abandonOverdue() {
    while (!waiting.isEmpty() && !wires.isClosed()) {
      SentMark oldest = waiting.keySet().iterator().next();
      if (!wires.stabilityOf(endpoint).isOverdue(waiting.get(oldest), wires.pace().attempt())) {
        return;
      }
      waiting.remove(oldest);
      oldest.abandon();
    }
  }

  private void probed(boolean isAlive) {
    isProbing = false;
    if (!isAlive
        && !wires.isClosed()
        && !waiting.isEmpty()
        && millisUntilProbe() <= 0
        && wires.channels().anonymousTo(endpoint).areAllCallsRepeatable()) {
      wires.channels().discard(endpoint);
    }
    sinceNanos = wires.now();
  }

  private long millisUntilProbe() {
    long now = wires.now();
    long silentNanos =
        Math.min(now - sinceNanos, now - wires.channels().anonymousTo(endpoint).heardNanos());
    return wires.pace().silence() - silentNanos / Wires.NANOS_PER_MILLI;
  }

  /**
   * Silence may be a price that takes its time. A node that lives says so even if it does not know
   * this question; a paused or cut off one says nothing.
   */
  static void probe(Wires wires, String endpoint, Consumer<Boolean> isAlive) {
    UnaryCall.start(
        wires.channels().anonymousTo(endpoint),
        ClusterGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        wires.deadlineAfter(wires.pace().probe()),
        answer -> wires.loop().guarded(() -> isAlive.accept(isAnswer(answer.status()))).run());
  }

  private static boolean isAnswer(Status status) {
    return switch (status.getCode()) {
      case DEADLINE_EXCEEDED, UNAVAILABLE, CANCELLED -> false;
      default -> true;
    };
  }
}
