package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries work on the store at growing intervals, and at once under a new policy. One thread. */
final class Backoff {
  private static final Logger LOG = LoggerFactory.getLogger(Backoff.class);
  private static final long FIRST_MILLIS = 1_000;

  private final String activity;
  private final Pause pause;
  private long pauseMillis;
  private int storeTried;
  private long afterMillisTried;
  private volatile String fault = "";

  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  Backoff(String activity, Pause pause) {
    this.activity = activity;
    this.pause = pause;
  }

  void attempt(ArchiveState state, Work work) {
    if (!pause.isOver()
        && storeTried == state.currentStore()
        && afterMillisTried == state.afterMillis()) {
      return;
    }
    storeTried = state.currentStore();
    afterMillisTried = state.afterMillis();
    try {
      work.run();
      fault = "";
      pauseMillis = 0;
    } catch (IOException | ArchiveException e) {
      String reason = ArchiveStores.reason(e);
      if (fault.isEmpty()) {
        LOG.warn("{} failed, and is retried: {}", activity, reason);
      }
      fault = reason;
      pauseMillis =
          Math.min(ArchiveLimits.ARCHIVE_RETRY_MILLIS_MAX, Math.max(FIRST_MILLIS, 2 * pauseMillis));
    }
    pause.begin(pauseMillis);
  }

  /** Why the latest attempt failed; empty if it did not. Any thread. */
  String fault() {
    return fault;
  }
}
