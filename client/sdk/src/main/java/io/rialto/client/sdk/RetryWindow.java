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

  /** That of an id which the cluster no longer takes. */
  static RetryWindow over(Wires wires) {
    return new RetryWindow(wires, wires.now(), Long.MIN_VALUE / 2, 0);
  }

  /** 0 once it is over. */
  long millisLeft() {
    long ageMillis = ageMillisAt(wires.now(), wires.scheduler().wallMillis());
    long aheadMillis = sentMillis - wires.clusterClock().millis();
    return Math.max(0, lengthMillis() - Math.max(ageMillis, aheadMillis));
  }

  /** A longer retention that is reported too late may have come after the id was forgotten. */
  private long lengthMillis() {
    RequestRetention.Report report = wires.requestRetention().report();
    boolean lasts =
        report != null
            && ageMillisAt(report.sinceNanos(), report.sinceWallMillis())
                < ClientLimits.REQUEST_RETRY_MILLIS_MAX;
    return lasts ? report.retryMillisMax() : ClientLimits.REQUEST_RETRY_MILLIS_MAX;
  }

  private long ageMillisAt(long nanos, long wallMillis) {
    return Math.max((nanos - openedNanos) / Wires.NANOS_PER_MILLI, wallMillis - openedWallMillis);
  }
}
