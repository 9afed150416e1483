package io.rialto.node.trading;

import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.shape.PriceProblems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs when orders are not being checked or valuations wait, and when a move halts a symbol. One
 * thread at a time.
 */
final class PriceAlarms {
  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Consumer<String> warn;
  private final Map<String, Long> warnedNanos = new HashMap<>();
  private long halted;

  PriceAlarms(Consumer<String> warn) {
    this.warn = warn;
  }

  void saw(PriceHealth health, long nowNanos) {
    warnedNanos.values().removeIf(warned -> nowNanos - warned >= REPEAT_NANOS);
    for (String text :
        List.of(
            PriceProblems.unchecked(health.getUncheckedReason()),
            PriceProblems.valuations(health.getValuationsWaiting()))) {
      if (!text.isEmpty() && warnedNanos.putIfAbsent(text, nowNanos) == null) {
        warn.accept(text);
      }
    }
    if (health.getHaltedByMove() > halted) {
      warn.accept(
          PriceProblems.halted(health.getHaltedByMove())
              + " See `rialto halts`, then enter the split or resume.");
    }
    halted = health.getHaltedByMove();
  }
}
