package io.rialto.node.raft.fitness;

import io.rialto.node.raft.RaftLimits;
import java.util.Arrays;

/** The latest values of one measurement; zeros until there are enough. */
final class Window {
  private static final int OUTLIERS = 2;

  private final long[] values = new long[RaftLimits.SLOW_WINDOW_SECONDS];
  private int next;

  void add(long value) {
    values[next] = value;
    next = (next + 1) % values.length;
  }

  /** The lowest, apart from outliers. */
  long low() {
    return ranked(OUTLIERS);
  }

  long median() {
    return ranked(values.length / 2);
  }

  /** The highest, apart from outliers. */
  long high() {
    return ranked(values.length - 1 - OUTLIERS);
  }

  private long ranked(int rank) {
    long[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[rank];
  }
}
