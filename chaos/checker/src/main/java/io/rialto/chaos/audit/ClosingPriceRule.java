package io.rialto.chaos.audit;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which prices a closing can have chosen (docs/concepts/closings.md, "Which price counts").
 *
 * <p>The audit log shows neither when a closing found a stock, nor the fetches that brought no
 * price. So the rule is followed from each quote that may have been the first to count. Not
 * thread-safe.
 */
final class ClosingPriceRule {
  private static final long WINDOW_MILLIS_MAX = 3_600_000;

  /** A closing begins so long before its fetches count. */
  private static final long NOTICE_MILLIS = 60_000;

  /**
   * A scheduled quote.
   *
   * @param enteredByMillis the latest log time that its entry can have
   * @param sureMillis a closing that could begin before this log time has surely seen it
   */
  record Fetch(AuditEvent.QuoteServer quote, long enteredByMillis, long sureMillis) {
    long datedMillis() {
      return ReplayedHalts.timeOf(quote);
    }

    boolean gave(ClosingPrice price) {
      return price.getPriceCents() == quote.priceCents()
          && price.getPriceTimeMillis() == datedMillis();
    }
  }

  /** What the log has of a stock. Fetches are by their time, and decisions by that of the close. */
  private static final class Stock {
    final Set<Long> quotedCents = new HashSet<>();
    final NavigableMap<Long, Fetch> fetches = new TreeMap<>();
    final Map<Long, Long> decidedCents = new HashMap<>();
    final NavigableSet<Long> actionMillis = new TreeSet<>();
  }

  private final Map<String, Stock> stocks = new HashMap<>();

  /** By log time, from the first that ask for closings. */
  private final NavigableMap<Long, Rules> rules = new TreeMap<>();

  /** When the price interval or the source delay was changed after that. */
  private final NavigableSet<Long> retimedMillis = new TreeSet<>();

  private long longestWindowMillis;

  boolean hasClosings() {
    return !rules.isEmpty();
  }

  int stockCount() {
    return stocks.size();
  }

  void rulesAre(Rules next, long millis) {
    if (!hasClosings() && next.getDailyClosing().isEmpty()) {
      return;
    }
    Rules before = hasClosings() ? rules.lastEntry().getValue() : next;
    if (windowMillis(before) != windowMillis(next)
        || before.getSourceDelayMillis() != next.getSourceDelayMillis()) {
      retimedMillis.add(millis);
    }
    longestWindowMillis = Math.max(longestWindowMillis, windowMillis(next));
    rules.put(millis, next);
  }

  void quoted(String stock, long cents) {
    stock(stock).quotedCents.add(cents);
  }

  void scheduled(String stock, Fetch fetch) {
    stock(stock).fetches.put(fetch.quote.timestampMillis(), fetch);
  }

  void decided(ClosingPrice price) {
    stock(price.getSymbol()).decidedCents.put(price.getPriceTimeMillis(), price.getPriceCents());
  }

  void actionBegins(String symbol, long millis) {
    stock(SymbolSpelling.canonical(symbol)).actionMillis.add(millis);
  }

  /** The closing before this one had been valued by {@code freeMillis}. */
  boolean allows(Closing closing, ClosingPrice price, long freeMillis) {
    Stock stock = stock(price.getSymbol());
    return switch (price.getStatus()) {
      case "fetched" ->
          candidates(closing, stock, freeMillis).stream().anyMatch(fetch -> fetch.gave(price));
      case "decided" ->
          stock.decidedCents.getOrDefault(closing.getTimeMillis(), -1L) == price.getPriceCents();
      case "latest" ->
          !closing.getFinal()
              && (!price.hasPriceCents() || stock.quotedCents.contains(price.getPriceCents()));
      default -> false;
    };
  }

  private List<Fetch> candidates(Closing closing, Stock stock, long freeMillis) {
    long timeMillis = closing.getTimeMillis();
    long valuedMillis = closing.getValuedMillis();
    Map.Entry<Long, Rules> inForce = rules.floorEntry(valuedMillis);
    if (inForce == null || valuedMillis < timeMillis) {
      return List.of();
    }
    long earliestMillis = timeMillis - longestWindowMillis;
    boolean isDisturbed =
        !retimedMillis.subSet(earliestMillis - NOTICE_MILLIS, valuedMillis + 1).isEmpty()
            || !stock.actionMillis.subSet(earliestMillis, valuedMillis + 1).isEmpty();
    List<Fetch> fetches =
        List.copyOf(
            stock
                .fetches
                .subMap(
                    isDisturbed ? earliestMillis : timeMillis - windowMillis(inForce.getValue()),
                    valuedMillis + 1)
                .values());
    if (isDisturbed) {
      return fetches;
    }
    long begunMillis = Math.max(inForce.getKey(), closing.getFinal() ? 0 : freeMillis);
    List<Fetch> candidates = new ArrayList<>();
    for (int first = 0; first < fetches.size(); first++) {
      follow(fetches.subList(first, fetches.size()), timeMillis, inForce.getValue(), candidates);
      if (fetches.get(first).sureMillis > begunMillis) {
        break;
      }
    }
    return candidates;
  }

  /** Adds what a closing at this time can choose if it sees exactly these quotes. */
  private static void follow(
      List<Fetch> fetches, long timeMillis, Rules rules, List<Fetch> candidates) {
    long delayEndMillis = timeMillis + rules.getSourceDelayMillis();
    Optional<Fetch> fresh = Optional.empty();
    boolean isMarketClosed = false;
    for (Fetch fetch : fetches) {
      if (fetch.enteredByMillis > delayEndMillis) {
        // A fetch without a price may have ended the wait before it.
        fresh.ifPresent(candidates::add);
      }
      boolean isLate = fetch.quote.timestampMillis() > delayEndMillis;
      if (!isLate && (isMarketClosed || ReplayedHalts.isAhead(fetch.quote))) {
        continue;
      }
      if (isLate || fetch.datedMillis() > timeMillis) {
        candidates.add(fetch.datedMillis() > timeMillis ? fresh.orElse(fetch) : fetch);
        return;
      }
      fresh =
          Optional.of(fetch).filter(each -> each.datedMillis() >= timeMillis - windowMillis(rules));
      isMarketClosed =
          fetch.quote.timestampMillis() - fetch.datedMillis() > rules.getSourceDelayMillis();
    }
    fresh.ifPresent(candidates::add);
  }

  private static long windowMillis(Rules rules) {
    return Math.min(2 * rules.getPriceIntervalMillis(), WINDOW_MILLIS_MAX);
  }

  private Stock stock(String name) {
    return stocks.computeIfAbsent(name, any -> new Stock());
  }
}
