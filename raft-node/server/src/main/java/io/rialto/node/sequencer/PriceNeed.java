package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.AnswerReader;
import io.rialto.node.machine.chassis.StateReader;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.concurrent.TimeUnit;

/**
 * Whether a command is worth the cost of a quote: only if it has no answer yet, its user exists
 * and, for BUY, has the funds (trading rules, "Price"). One that is not goes into the log as it is
 * and is answered there.
 */
final class PriceNeed {
  private final ReplicatedMachine machine;
  private final RateLimits lookups = new RateLimits();

  PriceNeed(ReplicatedMachine machine) {
    this.machine = machine;
  }

  /**
   * To be asked when the user's earlier commands have been applied here.
   *
   * @param logTimeMillis at which it would be done: what is due by then counts as ended
   */
  boolean isWorthFetching(Waiting waiting, long logTimeMillis) {
    try (StateView view = machine.briefView()) {
      return !isAnswered(view, waiting) && mayBeDone(view, waiting.command(), logTimeMillis);
    }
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

  /** A price that cannot be had must not hide the first answer from a client that asks for it. */
  private static boolean isAnswered(StateReader reader, Waiting waiting) {
    Attempt attempt = waiting.attempt();
    if (attempt instanceof Attempt.OfSequence command) {
      return AnswerReader.isAnswered(
          reader, waiting.caller(), command.session(), command.sequence());
    }
    return attempt instanceof Attempt.OfRequest request
        && AnswerReader.isAnswered(reader, request.requestId());
  }

  private static boolean mayBeDone(StateReader reader, Command command, long logTimeMillis) {
    long availableCents = AccountReader.availableCents(reader, command.getUser(), logTimeMillis);
    return command.getKind() == CommandKind.BUY
        ? availableCents >= command.getAmountCents()
        : availableCents >= 0;
  }
}
