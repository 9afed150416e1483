package io.rialto.node.health;

import io.rialto.metrics.Metrics;
import io.rialto.metrics.Page;
import io.rialto.metrics.PagePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Health over plain HTTP, for supervisors that know no gRPC: {@code /live} and {@code /ready}
 * answer 200 or 503 and say why not, as JSON: {@code {"ready":false,"reasons":["no leader is
 * known"]}}; and {@code /metrics} for Prometheus. It serves from before the engine starts until the
 * process ends, so that each state can be seen.
 */
public final class HealthServer implements AutoCloseable {
  private final PagePort port;
  private volatile Supplier<Health> health;
  private volatile Metrics metrics;

  /**
   * Serves at once.
   *
   * @param listen port 0 takes a free one
   * @param health asked with each call; must not block
   * @throws IOException if the address cannot be bound
   */
  public HealthServer(InetSocketAddress listen, Supplier<Health> health, Metrics metrics)
      throws IOException {
    this.health = health;
    this.metrics = metrics;
    port =
        new PagePort(
            listen,
            Map.of(
                "/live",
                () -> CompletableFuture.completedFuture(live(this.health.get())),
                "/ready",
                () -> CompletableFuture.completedFuture(ready(this.health.get())),
                "/metrics",
                () -> this.metrics.page()));
    metrics.with(port.connectionLimit());
  }

  /** Answers from other sources from now on, without closing the port in between. */
  public void answerFrom(Supplier<Health> nextHealth, Metrics nextMetrics) {
    metrics = nextMetrics.with(port.connectionLimit());
    health = nextHealth;
  }

  private static Page live(Health now) {
    return Page.verdict("live", now.notLive());
  }

  private static Page ready(Health now) {
    return Page.verdict("ready", now.live() ? now.notReady() : now.notLive());
  }

  public int port() {
    return port.port();
  }

  @Override
  public void close() {
    port.close();
  }
}
