package io.rialto.chaos.run;

import io.rialto.chaos.history.RecordingClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.workloads.GeneratorOptions;
import io.rialto.workloads.WorkloadGenerator;
import io.rialto.workloads.WorkloadLimits;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** The mix of the real workload files, and reads of accounts. */
final class TradingWishes implements Wishes {
  private final WorkloadGenerator generator;
  private final Random random;
  private final boolean hasTickers;

  TradingWishes(long seed, Random random, boolean hasTickers) {
    this.generator =
        new WorkloadGenerator(
            new GeneratorOptions(
                RunLimits.USERS, WorkloadLimits.COMMANDS_MAX, seed, RunLimits.SYMBOLS));
    this.random = random;
    this.hasTickers = hasTickers;
  }

  @Override
  public Command nextCommand() {
    Command command = asSent(generator.next().command());
    return hasTickers ? HttpPrices.withTicker(command, random) : command;
  }

  @Override
  public CompletableFuture<Integer> read(
      RecordingClient client, String user, Consistency consistency) {
    return client.summary(user, consistency).thenApply(SummaryReply::getCodeValue);
  }

  /** Numbered by the machine; triggers for the few symbols and prices that users favour. */
  private Command asSent(Command made) {
    Command.Builder command = made.toBuilder().clearNumber();
    switch (made.getKind()) {
      case SET_BUY_AMOUNT, CANCEL_SET_BUY -> command.setSymbol(awaited(made.getSymbol()));
      case SET_BUY_TRIGGER ->
          command.setSymbol(awaited(made.getSymbol())).setAmountCents(triggerPrice());
      case SET_SELL_TRIGGER -> command.setAmountCents(triggerPrice());
      default -> {}
    }
    return command.build();
  }

  private static String awaited(String symbol) {
    List<String> symbols = RunLimits.AWAITED_SYMBOLS;
    return symbols.get(Math.floorMod(symbol.hashCode(), symbols.size()));
  }

  private int triggerPrice() {
    return RunLimits.TRIGGER_PRICES.get(random.nextInt(RunLimits.TRIGGER_PRICES.size()));
  }
}
