package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.TestCallRules;
import io.rialto.node.machine.trading.Trading;
import io.rialto.proto.calls.TakeBackDepositRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Typed commands among the 16 others, with retries and a replica that restarts all the time. */
class CallsAgreeWithTheNaiveModelTest {
  private static final int SEEDS = Integer.getInteger("calls.seeds", 12);
  private static final int ENTRIES = 300;

  @Test
  void everyTypedCommandIsDoneRejectedAndRepeatedAsInTheModel() {
    Set<String> met = new TreeSet<>();
    // A take-back needs a deposit and the cash, so its retry is rare.
    String rare = TakeBackDepositRequest.getDescriptor().getFullName() + " OK again";
    for (int seed = 0; seed < SEEDS || (seed < 5 * SEEDS && !met.contains(rare)); seed++) {
      try {
        run(new Random(seed), seed % 4 == 1, seed < SEEDS ? 7 + seed % 12 / 3 : 10, met);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }

    for (String type : TestCallRules.TRADING.calls().commands()) {
      // Only ContestsAgreeWithTheNaiveModelTest has closings that need a price.
      String usual =
          type.matches(".*(SetClosingPrice|CorrectRanking)Request") ? " RULE_FAILED" : " OK";
      assertThat(met)
          .as("what the samples in NaiveCalls have reached")
          .contains(
              type + usual,
              type + usual + " again",
              type + " PERMISSION_DENIED",
              type + " SEQUENCE_REUSED");
    }
    assertThat(met)
        .contains(
            "open ",
            "filled ",
            "canceled ",
            "expired ",
            "rejected PRICE_BEYOND_RESERVE",
            "rejected INSUFFICIENT_SHARES",
            "CLIENT_ID_REUSED",
            "ORDER_FILLED",
            "ORDER_ENDED",
            "repeat",
            "more is due");
  }

  private static void run(Random random, boolean withGreatAmounts, int format, Set<String> met) {
    SideBySide both =
        new SideBySide(
            new Trading(new MachineLimits(5, 24, 10_000, 2, 0, 1), TestCallRules.TRADING.calls()));
    RandomCalls calls =
        new RandomCalls(random, new RandomCommands(random, withGreatAmounts, true), both::orders);
    calls.format = format;
    calls.transfersOf = both::transfers;
    List<MachineCommand> sent = new ArrayList<>();
    ClusterLife life = new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false);
    both.apply(new Entry(1, 1, life, format, null, null, "n1", calls.now, List.of(), List.of()));
    for (int index = 2; index <= ENTRIES; index++) {
      calls.now += 1 + random.nextInt(calls.of(10, 10_000, 10_000));
      List<Operation.RequestCommand> operations =
          Stream.generate(() -> any(random, calls, sent))
              .limit(calls.of(0, 0, 1, 12))
              .flatMap(each -> Collections.nCopies(calls.of(1, 1, 1, 2), each).stream())
              .toList();
      List<Quote> quotes =
          Stream.generate(() -> quote(calls)).limit(calls.of(0, 0, 0, 0, 1, 2)).toList();
      EntryResult result =
          both.apply(new Entry(index, 1, "n1", calls.now, quotes, List.copyOf(operations)));
      for (int place = 0; place < operations.size(); place++) {
        note(operations.get(place).command(), result.results().get(place), met);
      }
      met.add(result.moreIsDue() ? "more is due" : "");
      both.orders(calls.commands.user())
          .forEach(order -> met.add(order.getStatus() + " " + order.getReason()));
      both.checkSummaries();
    }
    both.checkAccounts();
    both.checkConservation();
    both.checkRows();
  }

  private static void note(MachineCommand command, Result result, Set<String> met) {
    if (command instanceof Call call) {
      met.add(call.type() + " " + result.reply().outcome() + (result.duplicate() ? " again" : ""));
    }
    if (result.reply().body() instanceof CallReply reply) {
      met.add(reply.isRepeat() ? "repeat" : reply.reason());
    }
  }

  private static Quote quote(RandomCalls calls) {
    return new Quote(
        calls.commands.symbol(),
        calls.commands.price(),
        "bob",
        1,
        0,
        calls.now,
        calls.now,
        "key",
        "p1",
        "k1",
        new byte[1]);
  }

  /** A new command or an earlier one, under its own request id, another's, or none. */
  private static Operation.RequestCommand any(
      Random random, RandomCalls calls, List<MachineCommand> sent) {
    Command command = calls.commands.next();
    sent.add(random.nextInt(3) == 0 ? command : calls.next(command.user(), command.number()));
    int chosen =
        random.nextInt(4) == 0
            ? Math.max(0, sent.size() - 1 - random.nextInt(calls.of(5, sent.size())))
            : sent.size() - 1;
    String id = calls.of("", "", "r" + chosen, "r" + chosen, "r" + random.nextInt(sent.size()));
    return new Operation.RequestCommand(
        id, calls.of("", "", "", calls.commands.user()), sent.get(chosen));
  }
}
