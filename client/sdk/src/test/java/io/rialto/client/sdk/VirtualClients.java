package io.rialto.client.sdk;

import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.scripted.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Clients on virtual time that reach scripted nodes in memory. No test waits for a timeout, and
 * none expires because the host is busy.
 */
final class VirtualClients extends VirtualClock implements Scheduler {

  private static final ResultThread NO_CLIENT = new ResultThread(new VirtualClients(), () -> {});

  final InMemoryNetwork network;
  private Duration suspended = Duration.ZERO;

  VirtualClients(InMemoryServer... nodes) {
    network = new InMemoryNetwork(this, List.of(nodes));
  }

  /** For a command that is made without a client. */
  static ResultFuture<CommandResult> future() {
    return new ResultFuture<>(NO_CLIENT);
  }

  /** Time passes that only the wall clock sees. */
  void suspend(Duration time) {
    suspended = suspended.plus(time);
  }

  @Override
  public long wallMillis() {
    return elapsed().plus(suspended).toMillis();
  }

  Wires wires(ClientOptions options) {
    return new Wires(options, this, network::open, new SplittableRandom(1));
  }

  RialtoClient connect(ClientOptions options) {
    return new RialtoClient(options, wires(options));
  }

  /** Adds 1, 2 and so on in one task, so that all are in flight together. */
  List<CommandResult> addTogether(RialtoClient client, String user, int count) {
    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    execute(
        () -> {
          for (int cents = 1; cents <= count; cents++) {
            futures.add(client.submit(Commands.add(user, cents)));
          }
        });
    return futures.stream().map(CompletableFuture::join).toList();
  }

  /** Holds the clock, because it cannot know when the network has done its part. */
  RialtoClient connectOverSockets(ClientOptions options) {
    hold();
    return new RialtoClient(
        options, new Wires(options, this, new NettyTransport(null), new SplittableRandom(1)));
  }
}
