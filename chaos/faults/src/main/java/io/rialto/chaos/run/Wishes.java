package io.rialto.chaos.run;

import io.rialto.chaos.history.RecordingClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** What a run's users want of its machine. Used by the workload's one thread. */
interface Wishes {

  static Wishes of(ChaosPlan plan, Random random) {
    return plan.machine().isPresent()
        ? new ModelWishes(plan.machine().get().newModel(), plan.machine().get().contract(), random)
        : new TradingWishes(plan.seed(), random, plan.scenario().hasHttpPrices());
  }

  /** The methods of trading that a run's users call; none for a custom state machine. */
  static List<String> tradingMethods(ChaosPlan plan) {
    List<String> methods = new ArrayList<>();
    if (plan.machine().isEmpty()) {
      methods.addAll(TradingWishes.METHODS);
    }
    if (plan.hasContest()) {
      methods.addAll(ContestWishes.METHODS);
    }
    return methods;
  }

  /** Of any of the users, without a number. */
  Command nextCommand();

  /** Takes the reply to one of those commands, whatever its outcome. */
  default void heard(Command command, Reply reply) {}

  /** Reads something for a user; completes with the reply's result code. */
  CompletableFuture<Integer> read(RecordingClient client, String user, Consistency consistency);
}
