package io.rialto.chaos.bench;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Command;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** Sends a list of commands repeatedly, through a session or as unary calls. */
final class RialtoTarget implements LoadTarget {

  private final RialtoClient client;
  private final List<Command> commands;
  private final int inFlightMax;
  private final boolean unary;

  RialtoTarget(ClientOptions reached, LoadPlan plan, List<Command> commands) {
    this.commands = commands;
    this.inFlightMax = plan.inFlightPerClient();
    this.unary = plan.extras().unary();
    this.client = connect(reached, inFlightMax);
  }

  static RialtoClient connect(ClientOptions reached, int inFlightMax) {
    return RialtoClient.connect(
        reached.withDeadline(BenchLimits.COMMAND_DEADLINE).withCommandsInFlightMax(inFlightMax));
  }

  @Override
  public int requestsInFlightMax() {
    return inFlightMax;
  }

  @Override
  public void send(long first, int count, Consumer<CommandResult.Kind> ended) {
    Command command = commands.get((int) (first % commands.size()));
    (unary ? client.request(UUID.randomUUID().toString(), command) : client.submit(command))
        .thenAccept(result -> ended.accept(result.kind()));
  }

  @Override
  public void close() {
    client.abort();
  }
}
