package io.rialto.chaos.check;

import io.rialto.chaos.audit.ClosingDecision;
import io.rialto.chaos.audit.PreviousClosing;
import io.rialto.chaos.audit.StoredClosing;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Compares the reads of one stored closing with the administrators' decisions before each. What a
 * decision has named must be as decided, and all else as the closing first stored it.
 */
final class CorrectionCheck {
  /** A read that came after so many decisions, and the version of the closing that it showed. */
  record Sighting(Operation read, int decisionCount, StoredClosing version) {}

  private final Closing header;
  private final DecisionOrder order;
  private final BiConsumer<Operation, String> faults;

  /** What the closing has chosen by itself, as far as reads show that. */
  private final Map<String, ClosingPrice> ownPrices = new TreeMap<>();

  private final Map<String, Boolean> ownRanked = new HashMap<>();

  CorrectionCheck(Closing header, DecisionOrder order, BiConsumer<Operation, String> faults) {
    this.header = header;
    this.order = order;
    this.faults = faults;
  }

  /** Returns the prices that no decision explains, for the closing's rule to judge. */
  Collection<ClosingPrice> check(List<Sighting> sightings) {
    Set<String> users =
        new TreeSet<>(decided(order.decisions().size(), ClosingDecision::ranked).keySet());
    sightings.forEach(seen -> users.addAll(seen.version.accounts().keySet()));
    for (Sighting seen : sightings) {
      checkPrices(seen);
      checkUsers(seen, users);
    }
    sightings.forEach(this::checkCount);
    return ownPrices.values();
  }

  /** To be asked after {@link #check}. */
  PreviousClosing asPrevious() {
    Map<String, Long> cents = ownCents();
    order.decisions().forEach(decision -> cents.putAll(decision.cents()));
    return new PreviousClosing(header.getValuedMillis(), cents);
  }

  private void checkPrices(Sighting seen) {
    Map<String, Long> decided = decided(seen.decisionCount, ClosingDecision::cents);
    for (ClosingPrice price : seen.version.prices().values()) {
      Long cents = decided.get(price.getSymbol());
      // A decision for the price that a stock already has leaves its status and time.
      boolean isOwn =
          cents == null
              || !price.getStatus().equals("decided")
              || price.getPriceTimeMillis() != header.getTimeMillis();
      if (cents != null && (!price.hasPriceCents() || cents != price.getPriceCents())) {
        faults.accept(
            seen.read, "lacks the decided price " + cents + " in " + TypedCalls.shown(price));
      } else if (isOwn
          && !ownPrices.computeIfAbsent(price.getSymbol(), any -> price).equals(price)) {
        faults.accept(seen.read, "has a new price that nobody decided: " + TypedCalls.shown(price));
      }
    }
  }

  private void checkUsers(Sighting seen, Set<String> users) {
    if (seen.version.accounts().size() < seen.version.header().getAccounts()) {
      return;
    }
    Map<String, Boolean> decided = decided(seen.decisionCount, ClosingDecision::ranked);
    for (String user : users) {
      boolean isRanked = seen.version.accounts().containsKey(user);
      boolean mustBeRanked =
          decided.containsKey(user)
              ? decided.get(user)
              : ownRanked.computeIfAbsent(user, any -> isRanked);
      if (isRanked != mustBeRanked) {
        faults.accept(seen.read, (isRanked ? "wrongly ranks " : "wrongly leaves out ") + user);
      }
    }
  }

  /** A decision counts if it changes the stored closing. That is open where nobody has read it. */
  private void checkCount(Sighting seen) {
    Map<String, Long> cents = ownCents();
    Map<String, Boolean> ranked = new HashMap<>(ownRanked);
    Set<Long> lastMillis = new HashSet<>(Set.of(0L));
    int least = 0;
    int most = 0;
    for (ClosingDecision decision : order.decisions().subList(0, seen.decisionCount)) {
      int side = order.compare(decision, header.getLogIndex(), header.getValuedMillis());
      if (side > 0
          && (contradicts(cents, decision.cents()) || contradicts(ranked, decision.ranked()))) {
        least++;
        lastMillis.clear();
      }
      boolean isRepeat =
          cents.entrySet().containsAll(decision.cents().entrySet())
              && ranked.entrySet().containsAll(decision.ranked().entrySet());
      if (side >= 0 && !isRepeat) {
        most++;
        lastMillis.add(decision.millis());
      }
      cents.putAll(decision.cents());
      ranked.putAll(decision.ranked());
    }
    Closing shown = seen.version.header();
    if (shown.getCorrections() < least || shown.getCorrections() > most) {
      faults.accept(
          seen.read,
          "counts "
              + shown.getCorrections()
              + " corrections, but the audit log has "
              + (least == most ? "" : least + " to ")
              + most);
    } else if (!lastMillis.contains(shown.getCorrectedMillis())) {
      faults.accept(seen.read, "was not last corrected at " + shown.getCorrectedMillis());
    }
  }

  private static <V> boolean contradicts(Map<String, V> known, Map<String, V> next) {
    return next.entrySet().stream()
        .anyMatch(each -> known.containsKey(each.getKey()) && !known.entrySet().contains(each));
  }

  private Map<String, Long> ownCents() {
    Map<String, Long> cents = new HashMap<>();
    ownPrices.forEach(
        (stock, price) -> cents.put(stock, price.hasPriceCents() ? price.getPriceCents() : 0));
    return cents;
  }

  private <V> Map<String, V> decided(int count, Function<ClosingDecision, Map<String, V>> part) {
    Map<String, V> all = new HashMap<>();
    order.decisions().stream().limit(count).map(part).forEach(all::putAll);
    return all;
  }
}
