package io.rialto.node.trading;

import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.shape.PriceProblems;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs when orders are not being checked, and when a move halts a symbol. One thread at a time. */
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
    String unchecked = PriceProblems.unchecked(health.getUncheckedReason());
    if (!unchecked.isEmpty() && warnedNanos.putIfAbsent(unchecked, nowNanos) == null) {
      warn.accept(unchecked);
    }
    if (health.getHaltedByMove() > halted) {
      warn.accept(
          PriceProblems.halted(health.getHaltedByMove())
              + " See `rialto halts`, then enter the split or resume.");
    }
    halted = health.getHaltedByMove();
  }
}
