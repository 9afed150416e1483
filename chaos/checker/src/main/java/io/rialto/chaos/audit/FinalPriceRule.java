package io.rialto.chaos.audit;

import io.rialto.chaos.audit.ClosingPriceRule.Fetch;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.shape.ShapeLimits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of the {@link ClosingPriceRule} for a final closing that began in storage format 9. */
record FinalPriceRule(Closing closing, StockQuotes stock) {
  /** Adds what the closing can end up holding if it sees exactly these quotes. */
  void follow(List<Fetch> fetches, long delayEndMillis, List<Fetch> candidates) {
    Optional<Fetch> held = Optional.empty();
    for (Fetch fetch : fetches) {
      if (fetch.enteredByMillis() > delayEndMillis) {
        // A fetch without a price may have ended the wait before it.
        held.ifPresent(candidates::add);
      }
      boolean isLate = fetch.quote().timestampMillis() > delayEndMillis;
      if ((isLate || !ReplayedHalts.isAhead(fetch.quote()))
          && held.map(before -> supersedes(fetch.datedMillis(), before)).orElse(true)) {
        held = Optional.of(fetch);
      }
      if (isLate) {
        break;
      }
    }
    held.ifPresent(candidates::add);
  }

  private boolean supersedes(long datedMillis, Fetch held) {
    return datedMillis <= closing.getTimeMillis()
        && (datedMillis >= held.datedMillis() || held.datedMillis() > closing.getTimeMillis());
  }

  /** Whether it is the fetch's price, converted for any of the splits since its time. */
  boolean gave(Fetch fetch, ClosingPrice price) {
    Set<Long> readings = new HashSet<>(Set.of(fetch.quote().priceCents()));
    for (Action action : stock.actionsBetween(fetch.datedMillis(), closing.getValuedMillis())) {
      readings.addAll(readings.stream().map(cents -> converted(cents, action)).toList());
    }
    return price.getPriceTimeMillis() == fetch.datedMillis()
        && readings.contains(price.getPriceCents());
  }

  private static long converted(long cents, Action action) {
    long shares = action.getNewShares();
    return shares == 0
        ? cents
        : Math.min(
            (2 * cents * action.getOldShares() + shares) / (2 * shares),
            ShapeLimits.AMOUNT_CENTS_MAX);
  }

  /** Whether its price becomes final without an administrator. */
  boolean countsByItself(Fetch fetch) {
    long fetchedMillis = fetch.quote().timestampMillis();
    return fetch.datedMillis() <= closing.getTimeMillis() + closing.getRoundMillis()
        && stock.fills.tailMap(fetchedMillis).entrySet().stream()
            .takeWhile(fill -> fill.getKey() <= closing.getTimeMillis())
            .noneMatch(
                fill ->
                    fill.getValue().timestampMillis() > fetchedMillis
                        && ReplayedHalts.timeOf(fill.getValue()) > fetch.datedMillis());
  }

  /** Whether it can be of a quote that a price from after the close had outdated. */
  boolean mayBeOutdated(ClosingPrice price, List<Fetch> candidates) {
    long datedMillis = price.getPriceTimeMillis();
    return datedMillis <= closing.getTimeMillis()
        && stock.outdated.stream().anyMatch(fetch -> gave(fetch, price))
        && (candidates.isEmpty()
            || candidates.stream().anyMatch(held -> supersedes(datedMillis, held)))
        && stock.firstFetchedMillis.tailMap(closing.getTimeMillis() + 1).values().stream()
            .anyMatch(fetchedMillis -> fetchedMillis <= closing.getValuedMillis());
  }
}
