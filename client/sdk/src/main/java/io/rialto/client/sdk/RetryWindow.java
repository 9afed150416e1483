package io.rialto.client.sdk;

/**
 * The time in which a request id is safe to repeat. It is measured on both clocks: the monotonic
 * one stops while the host is suspended, and the wall clock can be set back.
 *
 * @param sentMillis the timestamp of the attempt that opened it. One from a fast clock stays
 *     acceptable to the leader for that much longer, which shortens the window
 */
record RetryWindow(Wires wires, long openedNanos, long openedWallMillis, long sentMillis) {

  static RetryWindow fromNow(Wires wires) {
    return new RetryWindow(
        wires, wires.now(), wires.scheduler().wallMillis(), wires.clusterClock().millis());
  }

  /** 0 once it is over. */
  long millisLeft() {
    long ageMillis =
        Math.max(
            (wires.now() - openedNanos) / Wires.NANOS_PER_MILLI,
            wires.scheduler().wallMillis() - openedWallMillis);
    long aheadMillis = sentMillis - wires.clusterClock().millis();
    return Math.max(0, ClientLimits.REQUEST_RETRY_MILLIS_MAX - Math.max(ageMillis, aheadMillis));
  }
}
