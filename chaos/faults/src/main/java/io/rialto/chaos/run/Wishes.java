package io.rialto.chaos.run;

import io.rialto.chaos.history.RecordingClient;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Reply;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** What a run's users want of its machine. Used by the workload's one thread. */
interface Wishes {

  static Wishes of(ChaosPlan plan, Random random) {
    return plan.machine().isPresent()
        ? new ModelWishes(plan.machine().get().newModel(), random)
        : new TradingWishes(plan.seed(), random, plan.scenario().hasHttpPrices());
  }

  /** Of any of the users, without a number. */
  Command nextCommand();

  /** Takes the reply to one of those commands, whatever its outcome. */
  default void heard(Command command, Reply reply) {}

  /** Reads something for a user; completes with the reply's result code. */
  CompletableFuture<Integer> read(RecordingClient client, String user, Consistency consistency);
}
