package io.rialto.chaos.prove;

import io.rialto.client.sdk.Commands;
import io.rialto.proto.trading.Command;
import io.rialto.workloads.WorkloadCommand;
import io.rialto.workloads.WorkloadSource;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Commands that are safe on a cluster that people use: none needs a price or arms a trigger, so
 * even a run that is killed leaves nothing that draws on the price budget. Every run uses the same
 * accounts.
 */
final class CashWorkload implements WorkloadSource {

  private static final String ACCOUNT_PREFIX = "prove-";
  private static final int ACCOUNTS = 100;
  private static final String SYMBOL = "PRV";
  private static final long CENTS = 100;

  /** What one account sends in turn. The second cancel is rejected, which is audited too. */
  private static final List<Function<String, Command>> STEPS =
      List.of(
          user -> Commands.add(user, CENTS),
          user -> Commands.setBuyAmount(user, SYMBOL, CENTS),
          user -> Commands.cancelSetBuy(user, SYMBOL),
          user -> Commands.cancelSetBuy(user, SYMBOL),
          Commands::displaySummary);

  private final long firstNumber;
  private final int count;
  private final BooleanSupplier isStopped;
  private int taken;

  /**
   * @param firstNumber of consecutive transaction numbers, by which the commands are found again
   */
  CashWorkload(long firstNumber, int count, BooleanSupplier isStopped) {
    this.firstNumber = firstNumber;
    this.count = count;
    this.isStopped = isStopped;
  }

  @Override
  public WorkloadCommand next() {
    if (taken == count || isStopped.getAsBoolean()) {
      return null;
    }
    String user =
        String.format(Locale.ROOT, "%s%03d", ACCOUNT_PREFIX, 1 + taken / STEPS.size() % ACCOUNTS);
    Command command = STEPS.get(taken % STEPS.size()).apply(user);
    long number = firstNumber + taken++;
    return new WorkloadCommand(taken, number, command.toBuilder().setNumber(number).build());
  }

  @Override
  public void close() {}
}
