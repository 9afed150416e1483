package io.rialto.client.sdk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Bounds the calls of one {@link CallKind} that are at the nodes. The others wait here in order,
 * where no attempt's time runs. Loop thread only.
 */
final class CallQueue {
  private static final long EXPIRY_CHECK_MILLIS = 100;

  private record Waiter(long expiryNanos, Runnable admit, Runnable expire) {}

  private final Wires wires;
  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private int freeSlots;
  private boolean isAdmitting;
  private boolean isChecking;

  CallQueue(Wires wires, int slots) {
    this.wires = wires;
    freeSlots = slots;
  }

  boolean tryAcquire() {
    boolean isFree = freeSlots > 0 && waiters.isEmpty();
    freeSlots -= isFree ? 1 : 0;
    return isFree;
  }

  /**
   * Runs {@code admit} with a slot, or {@code expire} without one; neither if the client closes.
   */
  void await(long millis, Runnable admit, Runnable expire) {
    waiters.add(new Waiter(wires.now() + millis * Wires.NANOS_PER_MILLI, admit, expire));
    checkLater(millis);
  }

  void release() {
    freeSlots++;
    if (wires.isClosed()) {
      waiters.clear();
    }
    // A call that ends as it is admitted releases its slot from within this loop.
    if (!isAdmitting) {
      isAdmitting = true;
      while (freeSlots > 0 && !waiters.isEmpty()) {
        freeSlots--;
        wires.loop().guarded(waiters.remove().admit()).run();
      }
      isAdmitting = false;
    }
  }

  private void checkLater(long millis) {
    if (!isChecking && !waiters.isEmpty()) {
      isChecking = true;
      wires.loop().after(Math.min(millis, EXPIRY_CHECK_MILLIS), this::expireOverdue);
    }
  }

  private void expireOverdue() {
    long now = wires.now();
    List<Waiter> overdue = new ArrayList<>();
    waiters.removeIf(waiter -> now - waiter.expiryNanos() >= 0 && overdue.add(waiter));
    overdue.forEach(waiter -> waiter.expire().run());
    isChecking = false;
    checkLater(EXPIRY_CHECK_MILLIS);
  }
}
