package io.rialto.node.model;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Position;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.shape.SymbolSpelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The stocks that a ranking names because their price is in doubt. {@code times} are those of its
 * prices, sorted.
 */
final class NaiveWarnings {
  private static final long OLD_MILLIS = Duration.ofDays(5).toMillis();

  private NaiveWarnings() {}

  static List<PriceWarning> ofLatestPrices(
      List<Portfolio> portfolios, NaiveRules rules, List<Long> times) {
    List<PriceWarning> warnings = new ArrayList<>();
    for (Portfolio portfolio : portfolios) {
      for (Position held : portfolio.getPositionsList()) {
        PriceWarning.Builder warning = unpriced(held.getSymbol());
        if (held.hasPriceCents()) {
          warning
              .setPriceCents(held.getPriceCents())
              .setPriceTimeMillis(held.getPriceTimeMillis())
              .setReason(doubt(held, rules));
        }
        if (warning.getReason().equals("stale")) {
          NaiveQuotes.Held quote = rules.quotes().fetchedLast(held.getSymbol());
          warning.setMarketClosed(
              quote.timeMillis() > quote.priceTime() + rules.group.settings.getSourceDelayMillis()
                  && rules.now() <= quote.priceTime() + OLD_MILLIS
                  && !isBehind(quote.priceTime(), times));
        }
        warnings.add(warning.build());
      }
    }
    return listed(warnings);
  }

  static List<PriceWarning> ofClosing(
      Closing closing, List<ClosingPrice> prices, List<Long> times) {
    List<PriceWarning> warnings = new ArrayList<>();
    for (ClosingPrice price : prices) {
      PriceWarning.Builder warning = unpriced(price.getSymbol());
      if (price.hasPriceCents()) {
        warning
            .setPriceCents(price.getPriceCents())
            .setPriceTimeMillis(price.getPriceTimeMillis())
            .setReason(
                price.getDoubt().isEmpty() || price.getStatus().equals("decided")
                    ? doubt(price, closing, times)
                    : price.getDoubt());
      }
      warnings.add(warning.build());
    }
    return listed(warnings);
  }

  static long median(List<Long> times) {
    return times.isEmpty() ? 0 : times.get(times.size() / 2);
  }

  private static boolean isBehind(long millis, List<Long> times) {
    return median(times) > millis + Duration.ofHours(2).toMillis()
        || times.stream().anyMatch(other -> other > millis + Duration.ofHours(5).toMillis());
  }

  private static String doubt(Position held, NaiveRules rules) {
    if (held.getHalted()) {
      return "halted";
    }
    if (rules.quotes().isDropped(held.getSymbol())) {
      return "dropped";
    }
    NaiveQuotes.Held quote = rules.quotes().fetchedLast(held.getSymbol());
    return rules.now() > Math.min(quote.timeMillis() + 75_000, quote.priceTime() + OLD_MILLIS)
        ? "stale"
        : "";
  }

  private static String doubt(ClosingPrice price, Closing closing, List<Long> times) {
    boolean isFar =
        price.getPriceTimeMillis() < closing.getTimeMillis() - OLD_MILLIS
            || price.getPriceTimeMillis()
                > closing.getWaitsUntilMillis() + NaiveClosing.PATIENCE_MILLIS;
    return switch (price.getStatus()) {
      case "fetched" -> isFar || isBehind(price.getPriceTimeMillis(), times) ? "stale" : "";
      case "decided" -> "decided";
      default ->
          Map.of("SYMBOL_HALTED", "halted", "UNKNOWN_SYMBOL", "dropped")
              .getOrDefault(price.getProblem(), "stale");
    };
  }

  private static PriceWarning.Builder unpriced(String symbol) {
    return PriceWarning.newBuilder()
        .setSymbol(SymbolSpelling.canonical(symbol))
        .setReason("unpriced");
  }

  private static List<PriceWarning> listed(List<PriceWarning> all) {
    Map<String, PriceWarning> byStock = new TreeMap<>();
    all.stream()
        .filter(each -> !each.getReason().isEmpty())
        .forEach(each -> byStock.putIfAbsent(each.getSymbol(), each));
    return byStock.values().stream()
        .sorted(Comparator.comparing(each -> each.getReason().equals("stale")))
        .toList();
  }
}
