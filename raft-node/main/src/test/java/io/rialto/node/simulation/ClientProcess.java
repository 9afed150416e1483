package io.rialto.node.simulation;

import io.grpc.ManagedChannel;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.client.sdk.SdkHost;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A process with the real SDK in it, on the run's virtual time, randomness and network. */
final class ClientProcess extends SdkHost {
  private final World world;
  private final ClientNetwork network;
  private final String name;
  private final boolean seesLeaps;
  private final RialtoClient sdk;
  private boolean running = true;

  /**
   * @param options may name a login
   * @param seesLeaps whether its monotonic clock counts the time for which everything pauses
   */
  ClientProcess(
      World world, ClientNetwork network, String name, ClientOptions options, boolean seesLeaps) {
    this.world = world;
    this.network = network;
    this.name = name;
    this.seesLeaps = seesLeaps;
    this.sdk = connect(options, random());
  }

  private SplittableRandom random() {
    return new SplittableRandom(world.chance().between(0, 1L << 62));
  }

  /** A gateway's client in this process, with connections of its own. */
  GatewayClient gateway(ClientOptions options) {
    return connectGateway(options, random());
  }

  String name() {
    return name;
  }

  RialtoClient sdk() {
    return sdk;
  }

  /** Hands a result on in an event of its own, because a future would swallow a violation. */
  <T> void when(CompletableFuture<T> future, Consumer<T> action) {
    future.thenAccept(result -> world.time().after(0, () -> action.accept(result)));
  }

  boolean isRunning() {
    return running;
  }

  /** Closes the SDK, which gives everything in flight its result. */
  void close() {
    beginAbort(sdk);
  }

  /** Nothing gets a result any more; what was sent may still arrive. */
  void kill() {
    running = false;
  }

  @Override
  protected long nanoTime() {
    long leapMicros = seesLeaps ? world.weather().leapMillis() * VirtualTime.MILLIS : 0;
    return (world.time().nowMicros() + leapMicros) * 1_000;
  }

  @Override
  protected void schedule(long millis, Runnable task) {
    world
        .time()
        .after(
            millis * VirtualTime.MILLIS,
            () -> {
              if (running) {
                task.run();
              }
            });
  }

  @Override
  protected ManagedChannel open(String endpoint, Executor executor) {
    return new SimulatedChannel(world, this, network.service(endpoint), executor);
  }

  @Override
  protected void stopped() {
    running = false;
  }
}
