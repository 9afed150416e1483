package io.rialto.node.trading;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.RateLimits;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Whether a command is worth the cost of a quote: only if its user exists and, for BUY, has the
 * funds (trading rules, "Price"). One that is not goes into the log as it is and is answered there.
 */
final class PriceNeed {
  private final ReplicatedMachine machine;
  private final RateLimits lookups = new RateLimits();

  PriceNeed(ReplicatedMachine machine) {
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

  /** What is due by the log time counts as ended. */
  static boolean mayBeDone(StateReader reader, Command command, long logTimeMillis) {
    return mayBeDone(
        command, AccountReader.availableCents(reader, command.getUser(), logTimeMillis));
  }

  /**
   * Whether a command will be worth a quote after those before it. Their effect on its funds is
   * estimated: each ADD succeeds, and each BUY and SET_BUY_AMOUNT that is covered costs its amount.
   */
  static boolean mayBeDoneAfter(
      List<Waiting> before, StateReader reader, Command command, long logTimeMillis) {
    long cents = AccountReader.availableCents(reader, command.getUser(), logTimeMillis);
    for (Waiting earlier : before) {
      if (earlier.command() != null && !earlier.isLookup()) {
        cents = centsAfter(earlier.command(), cents);
      }
    }
    return mayBeDone(command, cents);
  }

  private static long centsAfter(Command command, long cents) {
    long amount = command.getAmountCents();
    return switch (command.getKind()) {
      case ADD -> Math.max(0, cents) + amount;
      case BUY, SET_BUY_AMOUNT -> cents >= amount ? cents - amount : cents;
      default -> cents;
    };
  }

  /** An account that does not exist has less than nothing. */
  private static boolean mayBeDone(Command command, long availableCents) {
    return command.getKind() == CommandKind.BUY
        ? availableCents >= command.getAmountCents()
        : availableCents >= 0;
  }
}
