package io.rialto.client.sdk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Bounds the calls of one {@link CallKind} that are at the nodes. The others wait here, where no
 * attempt's time runs. Loop thread only.
 *
 * <p>At a node, all commands of a user wait behind that user's order. So users take turns, and none
 * gets more slots than it leaves free. Calls with an empty user can take all.
 */
final class CallQueue {
  private static final long EXPIRY_CHECK_MILLIS = 100;

  private record Waiter(long expiryNanos, Runnable admit, Runnable expire) {}

  private static final class Line {
    final String user;
    final Queue<Waiter> waiters = new ArrayDeque<>(1);
    int slots;

    Line(String user) {
      this.user = user;
    }
  }

  private final Wires wires;
  private final Map<String, Line> lines = new HashMap<>();

  /** The lines that have waiters. */
  private final Queue<Line> turns = new ArrayDeque<>();

  private int freeSlots;
  private boolean isAdmitting;
  private boolean isChecking;

  /** Why the latest attempt failed, which may be why others are queued; empty if it did not. */
  String trouble = "";

  CallQueue(Wires wires, int slots) {
    this.wires = wires;
    freeSlots = slots;
  }

  /** If this fails, {@link #await} must follow. */
  boolean tryAcquire(String user) {
    Line line = lines.computeIfAbsent(user, Line::new);
    return line.waiters.isEmpty() && take(line);
  }

  /**
   * Runs {@code admit} with a slot, or {@code expire} without one; neither once the client is
   * closed.
   */
  void await(String user, long millis, Runnable admit, Runnable expire) {
    Line line = lines.get(user);
    if (line.waiters.isEmpty()) {
      turns.add(line);
    }
    line.waiters.add(new Waiter(wires.now() + millis * Wires.NANOS_PER_MILLI, admit, expire));
    checkLater(millis);
  }

  void release(String user) {
    if (wires.isClosed()) {
      turns.clear();
      lines.clear();
      return;
    }
    Line line = lines.get(user);
    line.slots--;
    freeSlots++;
    forgetIfIdle(line);
    // A call that ends as it is admitted comes here from within that loop.
    if (!isAdmitting) {
      isAdmitting = true;
      admitInTurn();
      isAdmitting = false;
    }
  }

  private void admitInTurn() {
    int passed = 0;
    while (freeSlots > 0 && passed < turns.size()) {
      Line line = turns.remove();
      Waiter admitted = take(line) ? line.waiters.remove() : null;
      if (!line.waiters.isEmpty()) {
        turns.add(line);
      }
      if (admitted == null) {
        passed++;
      } else {
        passed = 0;
        wires.loop().guarded(admitted.admit()).run();
      }
    }
  }

  private boolean take(Line line) {
    if (freeSlots <= (line.user.isEmpty() ? 0 : line.slots)) {
      return false;
    }
    line.slots++;
    freeSlots--;
    return true;
  }

  private void forgetIfIdle(Line line) {
    if (line.slots == 0 && line.waiters.isEmpty()) {
      lines.remove(line.user);
    }
  }

  private void checkLater(long millis) {
    if (!isChecking && !turns.isEmpty()) {
      isChecking = true;
      wires.loop().after(Math.min(millis, EXPIRY_CHECK_MILLIS), this::expireOverdue);
    }
  }

  private void expireOverdue() {
    long now = wires.now();
    List<Waiter> overdue = new ArrayList<>();
    for (Line line : turns) {
      line.waiters.removeIf(waiter -> now - waiter.expiryNanos() >= 0 && overdue.add(waiter));
      forgetIfIdle(line);
    }
    turns.removeIf(line -> line.waiters.isEmpty());
    overdue.forEach(waiter -> waiter.expire().run());
    isChecking = false;
    checkLater(EXPIRY_CHECK_MILLIS);
  }
}
