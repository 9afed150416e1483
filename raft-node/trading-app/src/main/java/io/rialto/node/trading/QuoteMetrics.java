package io.rialto.node.trading;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.sequencer.AnswerCounts;
import io.rialto.proto.cluster.QuoteFigures;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Prices that this node asked the quote proxies for, and how old those were that it gave out. */
final class QuoteMetrics implements MeterBinder {
  private static final Metric RECEIVED =
      Metric.counter(
          "rialto_quotes_received_total", "Quotes that this node accepted from a quote proxy.");
  private static final Metric FETCHED =
      Metric.counter(
          "rialto_quotes_fetched_total",
          "Accepted quotes that cost the quote proxy an upstream request.");
  private static final Metric REFUSED =
      Metric.counter(
          "rialto_quotes_refused_total",
          "Quotes that this node refused because of a wrong signature, symbol or time.");
  private static final Metric FAILED =
      Metric.counter(
          "rialto_quotes_failed_total", "Calls to a quote proxy that returned no price.");
  private static final Metric CLOCKS_APART =
      Metric.counter(
          "rialto_quotes_clocks_apart_total",
          "Replies from a quote proxy whose clock is far from log time.");
  private static final Metric UNCHECKED =
      Metric.gauge(
          "rialto_symbols_unchecked",
          "Symbols with open orders for which the leader gets no price. Read it on the"
              + " leader.");
  private static final Metric HALTED =
      Metric.gauge(
          "rialto_symbols_halted_by_move",
          "Symbols that a price move has halted. 0 unless this node is the leader.");
  private static final Metric AGE =
      Metric.summary(
          "rialto_quote_age_seconds", "Age of the prices that QUOTE returned, by log time.");

  private final Supplier<QuoteFigures> figures;
  private final AnswerCounts counts;

  QuoteMetrics(Supplier<QuoteFigures> figures, AnswerCounts counts) {
    this.figures = figures;
    this.counts = counts;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    RECEIVED.register(registry, () -> figures.get().getReceived());
    FETCHED.register(registry, () -> figures.get().getFetched());
    REFUSED.register(registry, () -> figures.get().getRefused());
    FAILED.register(registry, () -> figures.get().getFailed());
    CLOCKS_APART.register(registry, () -> figures.get().getClocksApart());
    UNCHECKED.register(registry, () -> figures.get().getHealth().getUncheckedSymbols());
    HALTED.register(registry, () -> figures.get().getHealth().getHaltedByMove());
    AGE.register(registry, counts::priced, counts::priceAgeSeconds, TimeUnit.SECONDS);
  }
}
