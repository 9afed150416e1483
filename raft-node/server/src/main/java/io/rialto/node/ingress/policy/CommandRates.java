package io.rialto.node.ingress.policy;

import io.rialto.node.access.Identity;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.RateLimits;
import io.rialto.node.sequencer.Refusal;
import java.util.concurrent.TimeUnit;

/** Counts each user's commands against the rate of their tier. Thread-safe. */
final class CommandRates {
  private final ReplicatedMachine machine;
  private final NodeClock clock;
  private final RateLimits buckets = new RateLimits();
  private volatile Tiers tiers = new Tiers(-1, Tier.UNLIMITED, Tier.UNLIMITED);

  /** As they were when access last changed at this log index. */
  private record Tiers(long accessIndex, Tier free, Tier premium) {}

  CommandRates(ReplicatedMachine machine, NodeClock clock) {
    this.machine = machine;
    this.clock = clock;
  }

  /** Counts a command; returns why it must wait, or null if it need not. */
  Refusal take(Identity identity) {
    if (identity.isAdministrator()) {
      return null;
    }
    Tier tier = identity.user().isPremium() ? tiers().premium() : tiers().free();
    int rate = tier.commandsPerSecond();
    if (rate == 0) {
      return null;
    }
    int waitMillis =
        buckets.take(
            identity.user().id(),
            TimeUnit.SECONDS.toNanos(1) / rate,
            tier.burst() == 0 ? rate : tier.burst(),
            clock.nanos());
    return waitMillis == 0 ? null : Refusal.overTier(rate, "command", "second", waitMillis);
  }

  private Tiers tiers() {
    try {
      long accessIndex = machine.standing().accessIndex();
      if (accessIndex != tiers.accessIndex()) {
        try (StateView view = machine.briefView()) {
          tiers = new Tiers(accessIndex, Tier.in(view, false), Tier.in(view, true));
        }
      }
      return tiers;
    } catch (NotOpenException installing) {
      // Such a node does not lead, and refuses the command anyway.
      return tiers;
    }
  }
}
