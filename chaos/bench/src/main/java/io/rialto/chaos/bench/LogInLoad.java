package io.rialto.chaos.bench;

import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.trading.ResultCode;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Logs a user in again and again, at a steady rate, until it is closed. */
final class LogInLoad implements AutoCloseable {

  /** So many wait for an answer at once at most. */
  private static final int THREADS = 8;

  private final BenchUser user;
  private final AccessClient client;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
  private final AtomicInteger done = new AtomicInteger();

  /**
   * @param administrator of a closed cluster
   */
  LogInLoad(ClientOptions administrator, int perSecond) throws BenchException {
    user = BenchUser.make(administrator, "visitor");
    client = AccessClient.connect(administrator.withToken(""));
    long everyNanos = TimeUnit.SECONDS.toNanos(THREADS) / perSecond;
    for (int thread = 0; thread < THREADS; thread++) {
      threads.scheduleAtFixedRate(
          this::logIn, thread * everyNanos / THREADS, everyNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void logIn() {
    if (client.logIn(user.name(), user.password()).getCode() == ResultCode.OK) {
      done.incrementAndGet();
    }
  }

  /** Log-ins that were answered so far. */
  int done() {
    return done.get();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    client.abort();
  }
}
