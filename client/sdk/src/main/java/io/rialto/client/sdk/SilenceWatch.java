package io.rialto.client.sdk;

import io.grpc.Status;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.StatusRequest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds out whether a node that keeps calls waiting is frozen or cut off. If so, it drops the
 * node's connections, so that all calls and the command stream leave it together. Loop thread only.
 */
final class SilenceWatch {
  private final Wires wires;
  private final String endpoint;
  private final Set<Object> waiting = new HashSet<>();

  /** Silence before this does not count. */
  private long sinceNanos;

  private boolean isWatching;

  SilenceWatch(Wires wires, String endpoint) {
    this.wires = wires;
    this.endpoint = endpoint;
  }

  /** A call that another node could serve begins to wait for its first reply. */
  void add(Object call) {
    if (waiting.isEmpty()) {
      sinceNanos = wires.now();
    }
    waiting.add(call);
    if (!isWatching) {
      isWatching = true;
      // Not the whole silence yet, so that a call that is answered at once leaves no timer.
      wires.loop().after(0, this::check);
    }
  }

  void remove(Object call) {
    waiting.remove(call);
  }

  private void check() {
    isWatching = !waiting.isEmpty() && !wires.isClosed();
    if (isWatching && millisUntilProbe() > 0) {
      wires.loop().after(millisUntilProbe(), this::check);
    } else if (isWatching) {
      probe(wires, endpoint, this::probed);
    }
  }

  private void probed(boolean isAlive) {
    if (!isAlive
        && !wires.isClosed()
        && !waiting.isEmpty()
        && millisUntilProbe() <= 0
        && wires.channels().anonymousTo(endpoint).areAllCallsRepeatable()) {
      wires.channels().discard(endpoint);
    }
    sinceNanos = wires.now();
    check();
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
