package io.rialto.node.archive;

import com.google.common.base.Ticker;
import java.util.concurrent.TimeUnit;

/** A time during which something is not done again. It is over until it is begun. One thread. */
final class Pause {
  private final Ticker ticker;
  private long endNanos;

  Pause(Ticker ticker) {
    this.ticker = ticker;
    endNanos = ticker.read();
  }

  void begin(long millis) {
    endNanos = ticker.read() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  boolean isOver() {
    return ticker.read() - endNanos >= 0;
  }
}
