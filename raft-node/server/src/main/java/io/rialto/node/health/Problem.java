package io.rialto.node.health;

import java.util.Locale;

/**
 * Something that is wrong with a node that still runs.
 *
 * @param detail for the operator: what was found, and what happens next or must be done
 */
public record Problem(Cause cause, String detail) {
  /** The labels appear in status, JSON and metrics, and never change. */
  public enum Cause {
    DAMAGED,
    REBUILDING,
    LOW_DISK,
    SLOW_DISK,
    SLOW_CPU,
    CLOCK_SKEW,
    LOG_TIME_AHEAD,
    ARCHIVE,
    DISPUTED;

    /** For example {@code slow-disk}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
