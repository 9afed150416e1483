package io.rialto.node.sequencer;

import java.util.concurrent.TimeUnit;

/**
 * When a command stops waiting for external input: early enough for the refusal to reach a caller
 * who would otherwise give up without an answer.
 *
 * <p>A command that still waits for a price one second before its caller's deadline is sent back,
 * so the caller knows that this attempt will not be applied. That includes a command that needs no
 * price but waits behind one that does. The lookup goes on, so a repeat finds the price and does
 * not count against the tier again. The repeat joins the end of the user's queue; only a session
 * keeps the order. The repeat of a command that has been applied does not wait.
 *
 * @param nanos on the node's monotonic clock
 */
record InputDeadline(long nanos) {
  private static final long MARGIN_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(SequencerLimits.DEADLINE_MARGIN_MILLIS_MAX);

  /** A longer timeout counts as this, so that differences of the clock cannot overflow. */
  private static final long TIMEOUT_NANOS_MAX = TimeUnit.DAYS.toNanos(365);

  /** For an attempt that is of no use after the timeout. */
  static InputDeadline of(long nowNanos, long timeoutNanos) {
    long leftNanos = Math.max(0, Math.min(timeoutNanos, TIMEOUT_NANOS_MAX));
    return new InputDeadline(nowNanos + leftNanos - Math.min(MARGIN_NANOS_MAX, leftNanos / 4));
  }

  /** Either may be null, which stands for no deadline. */
  static InputDeadline earlier(InputDeadline one, InputDeadline other) {
    return one == null || (other != null && other.nanos - one.nanos < 0) ? other : one;
  }

  static boolean isDue(InputDeadline deadline, long byNanos) {
    return deadline != null && deadline.nanos - byNanos <= 0;
  }
}
