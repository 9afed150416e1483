package io.rialto.node.simulation;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Time that passes only when everything due has been done. Actions due together run in order. */
final class VirtualTime {
  static final long MILLIS = 1_000;
  static final long SECONDS = 1_000_000;

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowMicros;
  private long scheduled;

  private record Event(long atMicros, long order, Runnable action) implements Comparable<Event> {
    /** By hand: the queue is the hottest code of a run, and C1 does not inline comparators. */
    @Override
    public int compareTo(Event other) {
      return atMicros == other.atMicros
          ? Long.compare(order, other.order)
          : Long.compare(atMicros, other.atMicros);
    }
  }

  long nowMicros() {
    return nowMicros;
  }

  void after(long micros, Runnable action) {
    events.add(new Event(nowMicros + micros, scheduled++, action));
  }

  void runFor(long micros) {
    long endMicros = nowMicros + micros;
    while (nowMicros < endMicros) {
      runNext();
    }
  }

  /** It is a {@link Violation} if the condition is not reached in time. */
  void runUntil(BooleanSupplier reached, long withinMicros, Supplier<String> otherwise) {
    long endMicros = nowMicros + withinMicros;
    while (!reached.getAsBoolean()) {
      if (nowMicros > endMicros) {
        throw new Violation(otherwise.get());
      }
      runNext();
    }
  }

  /** There is always one, because the nodes' timers never rest. */
  private void runNext() {
    Event next = events.remove();
    nowMicros = next.atMicros;
    next.action.run();
  }
}
