package io.rialto.node.ingress.call;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A concurrency limit, in all and for each caller. Thread-safe. */
public final class CallSlots {
  private final int max;
  private final int perCallerMax;

  // Guarded by this.
  private final Map<String, Integer> takenByCaller = new HashMap<>();
  private int taken;

  public CallSlots(int max, int perCallerMax) {
    this.max = max;
    this.perCallerMax = perCallerMax;
  }

  /**
   * Takes a slot.
   *
   * @param caller null for one to whom only the limit in all applies
   * @return what frees the slot, however often it is run; empty if none is free
   */
  public synchronized Optional<Runnable> take(String caller) {
    if (taken >= max || (caller != null && takenByCaller.getOrDefault(caller, 0) >= perCallerMax)) {
      return Optional.empty();
    }
    count(caller, 1);
    AtomicBoolean isFree = new AtomicBoolean();
    return Optional.of(
        () -> {
          if (!isFree.getAndSet(true)) {
            count(caller, -1);
          }
        });
  }

  public synchronized boolean isUnderAQuarterFull() {
    return taken < max / 4;
  }

  private synchronized void count(String caller, int more) {
    taken += more;
    takenByCaller.merge(caller, more, (had, added) -> had + added == 0 ? null : had + added);
  }
}
