package io.rialto.node.simulation;

import io.rialto.proto.trading.Consistency;
import java.time.Duration;
import java.util.List;

/** Makes linearizable reads, each with a new client, so that it begins at any node. */
final class ReadingProgram {
  private static final Duration DEADLINE = Duration.ofSeconds(20);

  private final World world;
  private final ClientNetwork network;
  private final List<String> users;
  private final long untilMicros;
  private boolean reading;

  ReadingProgram(World world, ClientNetwork network, List<String> users, long untilMicros) {
    this.world = world;
    this.network = network;
    this.users = users;
    this.untilMicros = untilMicros;
  }

  boolean isFinished() {
    return !reading && world.time().nowMicros() >= untilMicros;
  }

  void readSoon() {
    world
        .time()
        .after(
            world.chance().between(50, 900) * VirtualTime.MILLIS,
            () -> {
              if (world.time().nowMicros() < untilMicros) {
                reading = true;
                read(
                    new ClientProcess(
                        world,
                        network,
                        "reader",
                        network.optionsOfOneCall("reader", DEADLINE),
                        true));
              }
            });
  }

  private void read(ClientProcess process) {
    String user = world.chance().of(users);
    long floor = world.examiner().acknowledgedIndex();
    process.when(
        process.sdk().summary(user, Consistency.STRICT),
        reply -> {
          if (reply.getCodeValue() >= 8_000) {
            read(process);
            return;
          }
          if (!world.isAccessRefusal(reply.getCode())) {
            world.examiner().strictlyRead(user, floor, reply.getLogIndex());
          }
          process.close();
          reading = false;
          readSoon();
        });
  }
}
