package io.rialto.chaos.run;

import io.rialto.chaos.history.RecordingClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.PendingOrder;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.Summary;
import io.rialto.workloads.GeneratorOptions;
import io.rialto.workloads.WorkloadGenerator;
import io.rialto.workloads.WorkloadLimits;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The mix of the real workload files, typed calls, and reads of accounts. */
final class TradingWishes implements Wishes {
  /** What these users call, and the followers of their feeds. DUMPLOG only ends a workload. */
  static final List<String> METHODS =
      Stream.concat(
              EnumSet.complementOf(
                      EnumSet.of(
                          CommandKind.COMMAND_KIND_UNSPECIFIED,
                          CommandKind.DUMPLOG,
                          CommandKind.UNRECOGNIZED))
                  .stream()
                  .map(CommandKind::name),
              Stream.of("Summary", "PlaceOrder", "CancelOrder", "MakeTransfer", "ListEvents"))
          .toList();

  private final WorkloadGenerator generator;
  private final Random random;
  private final boolean hasTickers;
  private final CallWishes calls;
  private final SaleWishes sales;

  /** The latest command with a symbol, whose user and symbol the next call takes. */
  private Command latest;

  /** Each user's account as it was last read: its orders may have ended since. */
  private final Map<String, Summary> seen = new ConcurrentHashMap<>();

  TradingWishes(long seed, Random random, boolean hasTickers) {
    this.generator =
        new WorkloadGenerator(
            new GeneratorOptions(
                RunLimits.USERS, WorkloadLimits.COMMANDS_MAX, seed, RunLimits.SYMBOLS));
    this.random = random;
    this.calls = new CallWishes(random);
    this.sales = new SaleWishes(random);
    this.hasTickers = hasTickers;
  }

  @Override
  public Command nextCommand() {
    if (latest != null && random.nextInt(RunLimits.COMMANDS_PER_CALL) == 0) {
      String user = latest.getUser();
      return calls.next(
          user, seen.getOrDefault(user, Summary.getDefaultInstance()), latest.getSymbol());
    }
    Command command = withTerms(asSent(generator.next().command()));
    if (hasTickers) {
      command = HttpPrices.withTicker(command, random);
    }
    command =
        sales.aimed(command, seen.getOrDefault(command.getUser(), Summary.getDefaultInstance()));
    if (!command.getSymbol().isEmpty()) {
      latest = command;
    }
    return command;
  }

  @Override
  public void heard(Command command, Reply reply) {
    calls.heard(command, reply);
  }

  @Override
  public CompletableFuture<Integer> read(
      RecordingClient client, String user, Consistency consistency) {
    return client
        .summary(user, consistency)
        .thenApply(
            reply -> {
              seen.put(user, reply.getSummary());
              return reply.getCodeValue();
            });
  }

  /** Some commands name their order, or are given in shares or with a limit. */
  private Command withTerms(Command plain) {
    if (random.nextInt(RunLimits.COMMANDS_PER_TERMS) != 0) {
      return plain;
    }
    Summary account = seen.getOrDefault(plain.getUser(), Summary.getDefaultInstance());
    Command.Builder command = plain.toBuilder();
    switch (plain.getKind()) {
      case COMMIT_BUY, CANCEL_BUY -> command.setOrder(anyId(account.getPendingBuysList()));
      case COMMIT_SELL, CANCEL_SELL -> command.setOrder(anyId(account.getPendingSellsList()));
      case BUY, SELL -> inShares(command);
      case SET_BUY_AMOUNT, SET_SELL_AMOUNT ->
          (random.nextBoolean() ? inShares(command) : command).setLimitCents(triggerPrice());
      default -> {}
    }
    return command.build();
  }

  private Command.Builder inShares(Command.Builder command) {
    return command.clearAmountCents().setShares(1 + random.nextInt(RunLimits.SHARES_MAX));
  }

  private long anyId(List<PendingOrder> orders) {
    return orders.isEmpty() ? 1 : orders.get(random.nextInt(orders.size())).getOrder();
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
