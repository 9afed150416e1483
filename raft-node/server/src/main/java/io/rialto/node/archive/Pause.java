package io.rialto.node.archive;

import java.util.concurrent.TimeUnit;

/** A time during which something is not done again. It is over until it is begun. One thread. */
final class Pause {
  private long endNanos = System.nanoTime();

  void begin(long millis) {
    endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  boolean isOver() {
    return System.nanoTime() - endNanos >= 0;
  }
}
