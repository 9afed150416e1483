package io.rialto.node.trading;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.RateLimits;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Waiting;
import java.util.concurrent.TimeUnit;

/** Limits each user's quote lookups to the rate of their tier. Used by the sequencer's thread. */
final class LookupQuotas {
  private final ReplicatedMachine machine;
  private final RateLimits lookups = new RateLimits();

  LookupQuotas(ReplicatedMachine machine) {
    this.machine = machine;
  }

  /** Counts a price that is fetched for a command; returns why its caller must wait, or null. */
  Refusal charge(Waiting waiting, long nowNanos) {
    if (waiting.caller().isEmpty()) {
      return null;
    }
    int rate;
    try (StateView view = machine.briefView()) {
      rate = Tier.of(view, AccessReader.user(view, waiting.caller())).quotesPerMinute();
    }
    int waitMillis =
        rate == 0
            ? 0
            : lookups.take(waiting.caller(), TimeUnit.MINUTES.toNanos(1) / rate, rate, nowNanos);
    return waitMillis == 0 ? null : Refusal.overTier(rate, "quote lookup", "minute", waitMillis);
  }
}
