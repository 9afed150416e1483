package io.rialto.node.model;

import static io.rialto.proto.shape.SymbolSpelling.canonical;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Portfolio;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One closing. It values all accounts at once; its passes over them only say which entry does what.
 */
final class NaiveClosing {
  static final long PATIENCE_MILLIS = Duration.ofHours(2).toMillis();

  private enum Pass {
    FIND_STOCKS,
    END_ORDERS,
    VALUE
  }

  final long number;
  final long time;
  final long windowStart;
  final Map<String, NaiveClosingPrice> prices = new TreeMap<>();
  boolean isFinal;

  /** By name; null while it is pricing. */
  List<Portfolio> values;

  private final NaiveRules rules;
  private final Closing.Builder header = Closing.newBuilder();
  private final List<Pass> passes = new ArrayList<>(List.of(Pass.FIND_STOCKS));

  /** The accounts that were opened in time. */
  private final Set<String> entrants;

  private String lastUser = "";
  private int left;

  NaiveClosing(NaiveRules rules, long number, long time, long window, boolean isFinal) {
    this.rules = rules;
    this.number = number;
    this.time = time;
    this.isFinal = isFinal;
    windowStart = time - window;
    entrants = new TreeSet<>(rules.accounts.keySet());
    if (isFinal) {
      passes.add(Pass.END_ORDERS);
    }
  }

  long delayEnd() {
    return time + rules.group.settings.getSourceDelayMillis();
  }

  boolean isStored() {
    return values != null && passes.isEmpty();
  }

  /** Without the counts of accounts until it is stored. */
  Closing header() {
    String afterPricing = isStored() ? "stored" : "valuing";
    return header
        .setNumber(number)
        .setTimeMillis(time)
        .setFinal(isFinal)
        .setStatus(values == null ? "pricing" : afterPricing)
        .setSymbols(prices.size())
        .setWaitingSymbols(waiting().size())
        .build();
  }

  List<ClosingPrice> shownPrices() {
    return prices.values().stream().map(NaiveClosingPrice::shown).toList();
  }

  void add(String symbol) {
    prices.computeIfAbsent(canonical(symbol), stock -> new NaiveClosingPrice(rules, this, stock));
  }

  boolean isDue() {
    long now = rules.now();
    if (passes.isEmpty()) {
      return !isFinal && !waiting().isEmpty() && now > delayEnd() + PATIENCE_MILLIS;
    }
    return passes.get(0) != Pass.END_ORDERS
        || now > delayEnd()
        || (now > time && rules.standing().noneMatch(StandingOrder::isNextPrice));
  }

  /** Returns how many of the entry's steps are left. */
  int goOn(int steps, NaiveAudit audit) {
    left = steps;
    while (left > 0 && isDue()) {
      if (passes.isEmpty()) {
        waiting().get(0).makeDo();
        left--;
      } else {
        pass(audit);
      }
    }
    if (isStored()) {
      header
          .setAccounts(values.size())
          .setUnrankedAccounts((long) rules.accounts.size() - values.size());
    }
    return Math.max(0, left);
  }

  private void pass(NaiveAudit audit) {
    for (NaiveAccount account : rules.accounts.values()) {
      if (account.user().compareTo(lastUser) <= 0) {
        continue;
      }
      if (left <= 0 || (passes.get(0) == Pass.END_ORDERS && !endOrders(account, audit))) {
        return;
      }
      if (passes.get(0) == Pass.FIND_STOCKS) {
        account.heldSymbols().forEach(this::add);
        left -= (account.heldSymbols().size() + account.claimCount()) / 20;
      }
      left--;
      lastUser = account.user();
    }
    passes.remove(0);
    lastUser = "";
  }

  /** Returns whether all have ended. */
  private boolean endOrders(NaiveAccount account, NaiveAudit audit) {
    boolean hasAmounts = account.standingBuys.size() + account.standingSells.size() > 0;
    NaiveCancellation all =
        new NaiveCancellation(
            symbol -> true, NaiveGroup.CLOSED, hasAmounts ? rules.nextOwnNumber++ : 0);
    while (left > 0 && all.endOne(account, audit)) {
      left--;
    }
    return account.openOrders.isEmpty() && account.claimCount() == 0;
  }

  /** An entry ends while it is pricing. */
  void endEntry(long index, boolean isSettled) {
    header.setWaitsUntilMillis(delayEnd());
    if (!isFinal || rules.now() <= time) {
      entrants.addAll(rules.accounts.keySet());
    }
    if (isSettled && passes.isEmpty() && waiting().isEmpty() && rules.now() > delayEnd()) {
      header.setLogIndex(index).setValuedMillis(rules.now());
      values = entrants.stream().map(this::value).toList();
      passes.add(Pass.VALUE);
    }
  }

  private Portfolio value(String user) {
    return NaivePortfolio.of(
            rules.accounts.get(user), rules.halts, symbol -> prices.get(canonical(symbol)).price())
        .toBuilder()
        .clearPositions()
        .build();
  }

  private List<NaiveClosingPrice> waiting() {
    return prices.values().stream().filter(NaiveClosingPrice::isWaiting).toList();
  }
}
