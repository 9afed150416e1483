package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.PriceWarning;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Finds the held stocks whose price in a ranking is in doubt. */
final class PriceWarnings {
  private static final String UNPRICED = "unpriced";
  private static final String HALTED = "halted";
  private static final String DROPPED = "dropped";
  private static final String STALE = "stale";

  private PriceWarnings() {}

  /** Of the latest prices. */
  static List<PriceWarning> of(StateReader state, List<String> symbols, PriceTimes others) {
    Listings listings = new Listings(state);
    long nowMillis = AppliedMark.read(state).logTimeMillis();
    Map<String, PriceWarning> byStock = new TreeMap<>();
    for (String symbol : symbols) {
      Optional<Listing.Price> price = listings.valuationPrice(symbol);
      PriceWarning.Builder warning =
          PriceWarning.newBuilder()
              .setSymbol(SymbolSpelling.canonical(symbol))
              .setReason(price.isEmpty() ? UNPRICED : reason(listings, symbol, nowMillis));
      price.ifPresent(
          known -> warning.setPriceCents(known.cents()).setPriceTimeMillis(known.timeMillis()));
      warning.setMarketClosed(
          warning.getReason().equals(STALE) && isOfClosedMarket(state, symbol, others, nowMillis));
      if (!warning.getReason().isEmpty()) {
        byStock.putIfAbsent(warning.getSymbol(), warning.build());
      }
    }
    return staleLast(byStock.values());
  }

  private static boolean isOfClosedMarket(
      StateReader state, String symbol, PriceTimes others, long nowMillis) {
    HeldQuote quote = QuoteBoard.newest(state, symbol);
    return quote != null
        && quote.timeMillis() - quote.priceTimeMillis() > Settings.in(state).getSourceDelayMillis()
        && nowMillis - quote.priceTimeMillis() <= MachineLimits.CLOSING_PRICE_AGE_MILLIS_MAX
        && !others.areHoursAfter(quote.priceTimeMillis());
  }

  /**
   * A stock whose price at the close was missed may have traded until then. Other decided prices
   * stay out, since their time is the close's even on a Sunday.
   */
  private static PriceTimes fetchedTimes(ClosingRows rows, Closing closing) {
    LongStream.Builder times = LongStream.builder();
    rows.stocks(
        closing,
        "",
        stock -> {
          ClosingPrice price = stock.price();
          if (price.getProblem().equals(FinalPriceChoice.AFTER_CLOSE)
              || price.getDoubt().equals(FinalPriceChoice.UNCONFIRMED)) {
            times.add(closing.getTimeMillis());
          } else if (price.getStatus().equals(ClosingStock.FETCHED)
              && price.getPriceTimeMillis() <= closing.getTimeMillis() + closing.getRoundMillis()) {
            times.add(price.getPriceTimeMillis());
          }
          return true;
        });
    return PriceTimes.of(times.build());
  }

  /** Of a stored closing's. */
  static List<PriceWarning> of(ClosingRows rows, Closing closing) {
    PriceTimes others = fetchedTimes(rows, closing);
    List<PriceWarning> warnings = new ArrayList<>();
    rows.stocks(
        closing,
        "",
        stock -> {
          ClosingPrice price = stock.price();
          PriceWarning.Builder warning =
              PriceWarning.newBuilder().setSymbol(price.getSymbol()).setReason(UNPRICED);
          if (price.hasPriceCents()) {
            warning
                .setPriceCents(price.getPriceCents())
                .setPriceTimeMillis(price.getPriceTimeMillis())
                .setReason(reason(price, closing, others));
          }
          return warning.getReason().isEmpty() || warnings.add(warning.build());
        });
    return staleLast(warnings);
  }

  /**
   * By the time of the fetch, because the source's time stands still while the market is closed.
   */
  private static String reason(Listings listings, String symbol, long nowMillis) {
    if (listings.halt(symbol).isPresent()) {
      return HALTED;
    }
    QuoteRow latest = QuoteRow.find(listings.state(), symbol).orElse(null);
    if (latest != null && latest.notes().isDropped()) {
      return DROPPED;
    }
    boolean isStale =
        latest == null
            || nowMillis - latest.quote().timeMillis() > MachineLimits.RANKED_PRICE_AGE_MILLIS_MAX
            || nowMillis - latest.quote().priceTimeMillis()
                > MachineLimits.CLOSING_PRICE_AGE_MILLIS_MAX;
    return isStale ? STALE : "";
  }

  private static String reason(ClosingPrice price, Closing closing, PriceTimes others) {
    if (price.getStatus().equals(ClosingStock.DECIDED)) {
      return ClosingStock.DECIDED;
    }
    if (price.getStatus().equals(ClosingStock.LATEST)) {
      return switch (price.getProblem()) {
        case Restrictions.SYMBOL_HALTED -> HALTED;
        case "", "STALE_PRICE", "SPLIT" -> STALE;
        default -> DROPPED;
      };
    }
    if (!price.getDoubt().isEmpty()) {
      return price.getDoubt();
    }
    boolean isFar =
        closing.getTimeMillis() - price.getPriceTimeMillis()
                > MachineLimits.CLOSING_PRICE_AGE_MILLIS_MAX
            || price.getPriceTimeMillis() - closing.getWaitsUntilMillis()
                > MachineLimits.CLOSING_LATE_MILLIS_MAX;
    return isFar || others.areHoursAfter(price.getPriceTimeMillis()) ? STALE : "";
  }

  private static List<PriceWarning> staleLast(Collection<PriceWarning> warnings) {
    return warnings.stream()
        .sorted(Comparator.comparing(warning -> warning.getReason().equals(STALE)))
        .toList();
  }
}
