package io.rialto.client.sdk;

/**
 * The time in which a request id is safe to repeat. It is measured on both clocks: the monotonic
 * one stops while the host is suspended, and the wall clock can be set back.
 */
record RetryWindow(Scheduler clocks, long openedNanos, long openedWallMillis) {

  static RetryWindow fromNow(Scheduler clocks) {
    return new RetryWindow(clocks, clocks.clock().nanoTime(), clocks.wallMillis());
  }

  /** 0 once it is over. */
  long millisLeft() {
    long ageMillis =
        Math.max(
            (clocks.clock().nanoTime() - openedNanos) / Wires.NANOS_PER_MILLI,
            clocks.wallMillis() - openedWallMillis);
    return Math.max(0, ClientLimits.REQUEST_RETRY_MILLIS_MAX - ageMillis);
  }
}
