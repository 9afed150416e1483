package io.rialto.client.sdk;

import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Runs a real {@link RialtoClient} on the caller's clock, executor and transport, without threads.
 * It stands in the SDK's package because those seams are not public API. Only the client's methods
 * that return futures can be used: there is no other thread to wake a caller that blocks.
 */
public abstract class SdkHost {

  /** The monotonic clock. */
  protected abstract long nanoTime();

  /** Runs a task later, never within this call; tasks that are due together run in order. */
  protected abstract void schedule(long millis, Runnable task);

  /** A channel to a node; the executor runs the listeners of its calls. */
  protected abstract ManagedChannel open(String endpoint, Executor executor);

  /** The client has ended; its timers may be dropped. */
  protected abstract void stopped();

  /** What the client's event loop throws is thrown from the scheduled task. */
  protected final RialtoClient connect(ClientOptions options, RandomGenerator random) {
    Wires wires = wires(options, random);
    RialtoClient client = new RialtoClient(options, wires);
    throwFailures(wires);
    return client;
  }

  /** The same for the client of a gateway, as it is used for each HTTP request. */
  protected final GatewayClient connectGateway(ClientOptions options, RandomGenerator random) {
    Wires wires = wires(options, random);
    throwFailures(wires);
    return new GatewayClient(options, ClientLimits.SESSIONLESS_COMMANDS_MAX, wires)
        .relay(options.deadline(), () -> false);
  }

  private Wires wires(ClientOptions options, RandomGenerator random) {
    Wires wires = new Wires(options, new HostScheduler(), this::open, random);
    new MemberWatch(wires, false).start();
    return wires;
  }

  private static void throwFailures(Wires wires) {
    wires
        .loop()
        .whenBroken(
            failure -> {
              throw new AssertionError("the SDK failed: " + failure, failure);
            });
  }

  /** {@link RialtoClient#close} without waiting. */
  protected static void beginAbort(RialtoClient client) {
    client.beginAbort();
  }

  private final class HostScheduler extends Deadline.Ticker implements Scheduler {

    @Override
    public long nanoTime() {
      return SdkHost.this.nanoTime();
    }

    @Override
    public Deadline.Ticker clock() {
      return this;
    }

    @Override
    public void execute(Runnable task) {
      schedule(0, task);
    }

    @Override
    public void schedule(long millis, Runnable task) {
      SdkHost.this.schedule(millis, task);
    }

    @Override
    public void executeCallbacks(Runnable task) {
      task.run();
    }

    @Override
    public boolean isCallbackThread() {
      return false;
    }

    @Override
    public <T> T poll(BlockingQueue<T> queue, long millis) {
      throw new UnsupportedOperationException("nothing may block here");
    }

    @Override
    public void sleep(long millis) {
      throw new UnsupportedOperationException("nothing may block here");
    }

    @Override
    public void shutdown() {
      stopped();
    }
  }
}
