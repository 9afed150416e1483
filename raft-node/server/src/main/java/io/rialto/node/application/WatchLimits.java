package io.rialto.node.application;

/** The bounds of the Watch call. */
public final class WatchLimits {
  /** Watchers are told of changes so long after they were told last, not sooner. */
  public static final int WATCH_PAUSE_MILLIS = 100;

  /** After so long a watcher is told that the log goes on, though nothing has changed. */
  public static final int WATCH_SIGN_MILLIS = 900;

  /**
   * Who comes again after more entries with changes than this is told everything anew: to go
   * through them would take longer.
   */
  public static final int WATCH_ENTRIES_MAX = 10_000;

  /**
   * More entries to go through, or more accounts to send, are left to a thread that can wait for
   * the reader.
   */
  public static final int WATCH_AT_ONCE_MAX = 1_000;

  /**
   * Likewise the bytes that a watcher is sent without waiting for it to read them. A larger update
   * counts as a scan ({@code ReadLimits.SCANS_MAX}).
   */
  public static final int WATCH_AT_ONCE_BYTES_MAX = 4 << 20;

  /**
   * Heap for the keys of the rows that a watcher has missed, with 80 bytes more for each. Beyond
   * it, the watcher is sent all rows again.
   */
  public static final int WATCH_KEYS_BYTES_MAX = 8 << 20;

  private WatchLimits() {}
}
