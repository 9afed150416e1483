package io.rialto.node.simulation;

import io.rialto.client.sdk.ClientOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Programs trade and read while {@link Faults} happen, and for a while after the last one. */
final class FaultScenario implements Scenario {
  private static final List<String> USERS = List.of("alice", "bob", "Bob", "c");

  /** Once faults are over, what still waits must have ended after this. */
  private static final long BOUND_MICROS = 150 * VirtualTime.SECONDS;

  /** Elections, price deadlines and resolves of what the faults left behind take this long. */
  private static final long GRACE_MICROS = 30 * VirtualTime.SECONDS;

  /** A client that waits this long for an answer gets one when nothing goes wrong. */
  private static final Duration PATIENT = Duration.ofSeconds(20);

  private final World world;
  private final List<SimulatedNode> nodes;
  private final List<TradingProgram> clients = new ArrayList<>();
  private final ReadingProgram reader;
  private final RequestingProgram caller;
  private final Faults faults;
  private final long faultsMicros;
  private final long callsUntilMicros;

  FaultScenario(World world, RaftGroup group, List<SimulatedNode> nodes, ClientNetwork network) {
    this.world = world;
    this.nodes = nodes;
    faultsMicros = world.chance().between(15, 40) * VirtualTime.SECONDS;
    callsUntilMicros = faultsMicros + GRACE_MICROS;
    makeClients(network);
    reader = new ReadingProgram(world, network, USERS, callsUntilMicros);
    caller =
        new RequestingProgram(world, network, USERS, new CommandMix(world), 900, callsUntilMicros);
    faults = new Faults(world, group, nodes, clients);
  }

  private void makeClients(ClientNetwork network) {
    Chance chance = world.chance();
    CommandMix mix = new CommandMix(world);
    int count = (int) chance.between(2, 3);
    for (int i = 1; i <= count; i++) {
      Duration deadline = Duration.ofSeconds(chance.of(List.of(1L, 3L, 8L, 20L, 30L)));
      String name = "client" + i;
      ClientOptions options = network.options(name, deadline);
      TradingProgram client =
          new TradingProgram(
              world,
              new ClientProcess(world, network, name, options, chance.percent(50)),
              () -> new ClientProcess(world, network, name + "b", options, false));
      if (deadline.compareTo(PATIENT) >= 0) {
        client.expectSettlementFrom(callsUntilMicros);
      }
      clients.add(client);
      planCommands(client, i, mix);
    }
  }

  /** Most commands come while faults happen, in bursts; the last ones when all is calm again. */
  private void planCommands(TradingProgram client, long number, CommandMix mix) {
    Chance chance = world.chance();
    long at = 0;
    long commands = chance.between(30, 70);
    for (long order = 1; order <= commands; order++) {
      if (chance.percent(40)) {
        at += chance.between(0, faultsMicros / 10);
      }
      boolean isLast = order > commands - 4;
      long start = isLast ? callsUntilMicros : Math.min(at, faultsMicros);
      long name = Numbers.of(number, order);
      boolean isFirst = order <= USERS.size();
      client.plan(
          start + order,
          isFirst ? mix.add(USERS.get((int) order - 1), name) : mix.next(chance.of(USERS), name));
    }
  }

  @Override
  public void run() {
    reader.readSoon();
    caller.callSoon();
    faults.begin();
    if (world.authenticates()) {
      new Administrator(world, nodes).actSoon();
    }
    world.time().runFor(faultsMicros);
    faults.end();
    world
        .time()
        .runUntil(
            this::isFinished,
            GRACE_MICROS + BOUND_MICROS,
            () -> "not everything completes: " + clients);
  }

  private boolean isFinished() {
    return reader.isFinished()
        && caller.isFinished()
        && clients.stream().allMatch(TradingProgram::isFinished);
  }
}
