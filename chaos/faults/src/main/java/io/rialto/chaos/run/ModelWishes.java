package io.rialto.chaos.run;

import io.rialto.chaos.history.RecordingClient;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Model;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** What a machine's own model thinks of. */
record ModelWishes(Model model, Random random) implements Wishes {

  @Override
  public Command nextCommand() {
    return Commands.call("user-" + random.nextInt(RunLimits.USERS), model.nextCommand(random));
  }

  @Override
  public CompletableFuture<Integer> read(
      RecordingClient client, String user, Consistency consistency) {
    return client.query(model.nextQuery(random), consistency).thenApply(QueryReply::getCodeValue);
  }
}
