package io.rialto.client.sdk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;

/**
 * Bounds the calls of one {@link CallKind} that are at the nodes. The others wait here, where no
 * attempt's time runs. Loop thread only.
 *
 * <p>At a node, all commands of a user wait behind that user's order. So a free slot goes to the
 * user who holds the fewest, and none gets more slots than it leaves free. Calls with an empty user
 * can take all.
 */
final class CallQueue {
  private static final long EXPIRY_CHECK_MILLIS = 100;

  private record Waiter(long expiryNanos, Runnable admit, Runnable expire) {}

  private static final class Line implements Comparable<Line> {
    final String user;
    final Queue<Waiter> waiters = new ArrayDeque<>(1);
    int slots;

    /** Those of its slots that it held when the queue shrank. They keep nobody else waiting. */
    int uncounted;

    /** Orders lines of equal rank: the one that has waited longest comes first. */
    long ticket;

    Line(String user) {
      this.user = user;
    }

    /** It may take a slot while more than so many are free. */
    int rank() {
      return user.isEmpty() ? 0 : slots;
    }

    @Override
    public int compareTo(Line other) {
      return rank() == other.rank()
          ? Long.compare(ticket, other.ticket)
          : Integer.compare(rank(), other.rank());
    }
  }

  private final Wires wires;
  private final Map<String, Line> lines = new HashMap<>();

  /** The lines that have waiters. If the first cannot take a slot, none can. */
  private final NavigableSet<Line> turns = new TreeSet<>();

  private long tickets;
  private int slots;
  private int freeSlots;

  private boolean isAdmitting;
  private boolean isChecking;

  /** Why the latest attempt failed, which may be why others are queued; empty if it did not. */
  String trouble = "";

  CallQueue(Wires wires, int slots) {
    this.wires = wires;
    this.slots = slots;
    freeSlots = slots;
  }

  void resize(int newSlots) {
    if (newSlots != slots && !wires.isClosed()) {
      freeSlots = newSlots;
      for (Line line : lines.values()) {
        line.uncounted = newSlots < slots ? line.slots : 0;
        freeSlots -= line.slots - line.uncounted;
      }
      slots = newSlots;
      admitInTurn();
    }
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
      line.ticket = tickets++;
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
    boolean isWaiting = !line.waiters.isEmpty() && turns.remove(line);
    line.slots--;
    if (line.uncounted > 0) {
      line.uncounted--;
    } else {
      freeSlots++;
    }
    if (isWaiting) {
      turns.add(line);
    }
    forgetIfIdle(line);
    admitInTurn();
  }

  private void admitInTurn() {
    // A call that ends as it is admitted comes here from within the loop.
    if (isAdmitting) {
      return;
    }
    isAdmitting = true;
    while (!turns.isEmpty() && freeSlots > turns.first().rank()) {
      Line line = turns.pollFirst();
      take(line);
      Waiter admitted = line.waiters.remove();
      if (!line.waiters.isEmpty()) {
        line.ticket = tickets++;
        turns.add(line);
      }
      wires.loop().guarded(admitted.admit()).run();
    }
    isAdmitting = false;
  }

  private boolean take(Line line) {
    if (freeSlots <= line.rank()) {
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
