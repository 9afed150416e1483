package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.TestCallRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Typed commands among the 16 others, with retries and a replica that restarts all the time. */
class CallsAgreeWithTheNaiveModelTest {
  private static final int SEEDS = 10;
  private static final int ENTRIES = 300;

  @Test
  void everyTypedCommandIsDoneRejectedAndRepeatedAsInTheModel() {
    Set<String> met = new TreeSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      try {
        run(new Random(seed), seed % 2 == 1, met);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }

    for (String type : TestCallRules.TRADING.calls().commands()) {
      assertThat(met)
          .as("what the samples in NaiveCalls have reached")
          .contains(
              type + " OK",
              type + " OK again",
              type + " PERMISSION_DENIED",
              type + " SEQUENCE_REUSED");
    }
  }

  private static void run(Random random, boolean withGreatAmounts, Set<String> met) {
    SideBySide both = new SideBySide(TestCallRules.TRADING);
    RandomCommands commands = new RandomCommands(random, withGreatAmounts, false);
    List<Operation.RequestCommand> sent = new ArrayList<>();
    long now = 1_790_000_000_000L;
    ClusterLife life = new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false);
    both.apply(
        new Entry(1, 1, life, Rows.SEVENTH_FORM, null, null, "n1", now, List.of(), List.of()));
    for (int index = 2; index <= ENTRIES; index++) {
      now += 1 + random.nextInt(2_000);
      Operation.RequestCommand next =
          !sent.isEmpty() && random.nextInt(5) == 0
              ? sent.get(random.nextInt(sent.size()))
              : any(random, commands);
      sent.add(next);
      Quote quote =
          new Quote(
              commands.symbol(),
              commands.price(),
              "bob",
              1,
              0,
              now,
              now,
              "key",
              "p1",
              "k1",
              new byte[1]);
      Result result =
          both.apply(new Entry(index, 1, "n1", now, List.of(quote), List.of(next)))
              .results()
              .get(0);
      if (next.command() instanceof Call call) {
        met.add(
            call.type() + " " + result.reply().outcome() + (result.duplicate() ? " again" : ""));
      }
    }
    both.checkAccounts();
    both.checkConservation();
    both.checkRows();
  }

  private static Operation.RequestCommand any(Random random, RandomCommands commands) {
    String id = "r" + random.nextInt(5 * ENTRIES);
    Command command = commands.next();
    if (command.user().isEmpty() || random.nextInt(3) > 0) {
      return new Operation.RequestCommand(id, commands.caller(command), command);
    }
    NaiveCalls.Model<?> model = NaiveCalls.ALL.get(random.nextInt(NaiveCalls.ALL.size()));
    Call call =
        new Call(
            command.user(),
            command.number(),
            model.type(),
            model.sample().apply(random).toByteString());
    return new Operation.RequestCommand(id, random.nextBoolean() ? "" : commands.user(), call);
  }
}
