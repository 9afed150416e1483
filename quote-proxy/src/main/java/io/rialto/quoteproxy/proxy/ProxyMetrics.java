package io.rialto.quoteproxy.proxy;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.quoteproxy.legacy.CircuitBreaker;
import io.rialto.quoteproxy.legacy.HitCounts;
import io.rialto.quoteproxy.legacy.HitFault;
import io.rialto.quoteproxy.legacy.SourceFront;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** What a proxy shows to Prometheus: its hits, what they cost, and the calls that they serve. */
final class ProxyMetrics implements MeterBinder {
  private static final double CENTS_OF_A_DOLLAR = 100.0;

  private final SourceFront source;
  private final CallCounts calls;

  ProxyMetrics(SourceFront source, CallCounts calls) {
    this.source = source;
    this.calls = calls;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    bindHits(registry);
    bindCalls(registry);
    bindBudget(registry);
    CircuitBreaker breaker = source.breaker();
    Gauge.builder(
            "rialto.proxy.source.silent",
            () -> breaker.state() == CircuitBreaker.State.CLOSED ? 0 : 1)
        .description("1 while the circuit breaker is open or half-open, else 0.")
        .register(registry);
  }

  private void bindHits(MeterRegistry registry) {
    HitCounts hits = source.counts();
    FunctionCounter.builder("rialto.proxy.hits", hits, HitCounts::hits)
        .description("Upstream requests to the price source.")
        .register(registry);
    FunctionCounter.builder("rialto.proxy.cost", source, all -> all.costCents() / CENTS_OF_A_DOLLAR)
        .description("What these requests cost.")
        .baseUnit("dollars")
        .register(registry);
    FunctionCounter.builder("rialto.proxy.hedges", hits, HitCounts::hedges)
        .description("Hedged upstream requests, sent because an earlier one was slow.")
        .register(registry);
    for (HitFault fault : HitFault.values()) {
      FunctionCounter.builder(
              "rialto.proxy.faults", hits, all -> all.faults().getOrDefault(fault, 0L))
          .description("Upstream requests that returned no price, by fault.")
          .tag("fault", fault.name())
          .register(registry);
    }
  }

  private void bindBudget(MeterRegistry registry) {
    double unlimited = Double.POSITIVE_INFINITY;
    String left = "Requests that the price source's budget still allows.";
    gauge(
            "rialto.proxy.budget.left",
            left,
            http -> http.hasMinuteLeft() ? http.getMinuteLeft() : unlimited)
        .tag("window", "minute")
        .register(registry);
    gauge(
            "rialto.proxy.budget.left",
            left,
            http -> http.hasDayLeft() ? http.getDayLeft() : unlimited)
        .tag("window", "day")
        .register(registry);
    gauge(
            "rialto.proxy.rate.limited",
            "1 while requests pause because the price source reported its rate limit, else 0.",
            http -> http.getPausedMillis() > 0 ? 1 : 0)
        .register(registry);
    gauge(
            "rialto.proxy.key.rejected",
            "1 while the price source rejects the API key, else 0.",
            http -> http.getKeyRejected() ? 1 : 0)
        .register(registry);
  }

  private Gauge.Builder<?> gauge(
      String name, String description, ToDoubleFunction<HttpSourceStatus> value) {
    return Gauge.builder(
            name,
            () ->
                value.applyAsDouble(source.metered().orElse(HttpSourceStatus.getDefaultInstance())))
        .description(description);
  }

  private void bindCalls(MeterRegistry registry) {
    FunctionTimer.builder(
            "rialto.proxy.call",
            calls,
            CallCounts::answered,
            CallCounts::micros,
            TimeUnit.MICROSECONDS)
        .description("How long nodes waited for a price.")
        .register(registry);
    FunctionCounter.builder("rialto.proxy.cached", calls, CallCounts::cacheHits)
        .description("Calls that were answered from the cache.")
        .register(registry);
    FunctionCounter.builder("rialto.proxy.joined", calls, CallCounts::joined)
        .description("Calls that shared the upstream request of another call.")
        .register(registry);
    FunctionCounter.builder("rialto.proxy.refreshes", calls, CallCounts::refreshesBegun)
        .description("Background refreshes of cached prices.")
        .register(registry);
  }
}
