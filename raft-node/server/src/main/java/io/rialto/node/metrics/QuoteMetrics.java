package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.sequencer.AnswerCounts;
import io.rialto.proto.cluster.QuoteFigures;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Prices that this node asked the quote proxies for, and how old those were that it gave out. */
final class QuoteMetrics implements MeterBinder {
  private final Ingress ingress;

  QuoteMetrics(Ingress ingress) {
    this.ingress = ingress;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    add(
        registry,
        "received",
        "Prices from quote proxies that were taken.",
        QuoteFigures::getReceived);
    add(
        registry,
        "fetched",
        "Those of the prices taken that a proxy paid the source for.",
        QuoteFigures::getFetched);
    add(
        registry,
        "refused",
        "Prices with a wrong signature, symbol or time, which were not taken.",
        QuoteFigures::getRefused);
    add(
        registry,
        "failed",
        "Calls to quote proxies that brought no price.",
        QuoteFigures::getFailed);
    add(
        registry,
        "clocks.apart",
        "Answers of quote proxies whose clock is far from log time.",
        QuoteFigures::getClocksApart);
    Gauge.builder(
            "rialto.symbols.unchecked",
            ingress,
            all -> all.adapter().quotes().getHealth().getUncheckedSymbols())
        .description("Symbols with open orders for which the leader gets no price.")
        .register(registry);
    Gauge.builder(
            "rialto.symbols.halted.by.move",
            ingress,
            all -> all.adapter().quotes().getHealth().getHaltedByMove())
        .description("Symbols that a price move has halted; 0 unless this node leads.")
        .register(registry);
    FunctionTimer.builder(
            "rialto.quote.age",
            ingress.sequencer().answered().counts(),
            AnswerCounts::priced,
            AnswerCounts::priceAgeSeconds,
            TimeUnit.SECONDS)
        .description("Age of the prices that QUOTE gave out, by log time.")
        .register(registry);
  }

  private void add(
      MeterRegistry registry,
      String name,
      String description,
      ToLongFunction<QuoteFigures> figure) {
    FunctionCounter.builder(
            "rialto.quotes." + name, ingress, all -> figure.applyAsLong(all.adapter().quotes()))
        .description(description)
        .register(registry);
  }
}
