package io.rialto.chaos.bench;

import java.util.concurrent.TimeUnit;

/**
 * When one client's commands are due in an open loop. The clients take turns, so that the commands
 * of all clients together are evenly spaced.
 *
 * @param startNanos the same for all clients
 * @param rate commands per second of all clients together
 * @param client from 0
 */
record Arrivals(long startNanos, int rate, int clients, int client) {

  private static final double NANOS_PER_SECOND = 1e9;
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  long dueNanos(long number) {
    return startNanos + (long) ((number * clients + client) * NANOS_PER_SECOND / rate);
  }

  /** How many commands from {@code first} on are due: at least that one, at most {@code max}. */
  int countDue(long first, long nowNanos, int max) {
    int count = 1;
    while (count < max && dueNanos(first + count) - nowNanos <= 0) {
      count++;
    }
    return count;
  }

  /**
   * How long to park for a command that is due in {@code earlyNanos}. A client with more than one
   * command per millisecond sends them together, because waking for each would cost too much CPU.
   */
  long parkNanos(long earlyNanos) {
    boolean dense = clients * NANOS_PER_SECOND / rate < TICK_NANOS;
    return dense ? Math.max(earlyNanos, TICK_NANOS) : earlyNanos;
  }
}
