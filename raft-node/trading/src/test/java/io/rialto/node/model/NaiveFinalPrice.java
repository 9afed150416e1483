package io.rialto.node.model;

import io.rialto.node.model.NaiveHalts.Price;
import io.rialto.node.model.NaiveQuotes.Held;
import io.rialto.proto.calls.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One stock of a final closing that began in storage format 9. It keeps all of its fetches. */
final class NaiveFinalPrice extends NaiveClosingPrice {
  private final List<Held> fetches = new ArrayList<>();

  /** The times up to the close of anybody's prices, and those known at the last fill. */
  private final TreeSet<Long> heard = new TreeSet<>();

  private List<Long> heardAtFill = List.of();
  private final boolean takesFirstTurn;

  NaiveFinalPrice(NaiveRules rules, NaiveClosing closing, String stock, boolean takesFirstTurn) {
    super(rules, closing, stock);
    this.takesFirstTurn = takesFirstTurn;
    Optional.ofNullable(rules.quotes().fetchedLast(stock)).ifPresent(quote -> hear(quote, false));
    if (takesFirstTurn) {
      fill();
    }
  }

  @Override
  void hear(Held quote, boolean isOutdated) {
    if (isUpToClose(quote) && !quote.isAhead() && !(isOutdated && heard.isEmpty())) {
      heard.add(quote.priceTime());
    }
  }

  @Override
  void fill() {
    heardAtFill = List.copyOf(heard);
  }

  @Override
  void see(Held quote, boolean isOutdated) {
    long fetched = quote.timeMillis();
    boolean isBeforeAction = !rules.quotes().counts(stock, quote.priceTime());
    boolean isNewestHeard = !heard.isEmpty() && heard.last() == quote.priceTime();
    boolean isConvertible =
        rules.actions.last(stock).getType().equals("split") && rules.halts.expectedCents(stock) > 0;
    if (isOutdated && (!isNewestHeard || rules.halts.isMove(quote))) {
      lack("STALE_PRICE", fetched);
    } else if (isBeforeAction && !isConvertible) {
      lack("SPLIT", fetched);
    } else if (fetched >= fetchFrom()
        && (!quote.isAhead() || isBeforeAction || fetched > closing.delayEnd())) {
      count(quote, isBeforeAction);
    }
  }

  private void count(Held quote, boolean isBeforeSplit) {
    if (fetches.isEmpty() && takesFirstTurn) {
      closing.firstFetch(quote.timeMillis());
    }
    boolean isNewest =
        fetches.stream()
            .filter(this::isUpToClose)
            .allMatch(each -> each.priceTime() < quote.priceTime());
    boolean amends =
        best != null
            && !isBeforeSplit
            && best.millis() == quote.priceTime()
            && best.cents() != quote.priceCents();
    if (fetches.isEmpty() || (isUpToClose(quote) && (isNewest || amends))) {
      take(quote);
      if (isBeforeSplit) {
        best = ofNewShare(rules.actions.last(stock), rules.halts.expectedCents(stock));
        doubt = "split";
      }
    }
    fetches.add(quote);
    if (quote.timeMillis() > closing.delayEnd()) {
      choose();
    }
  }

  @Override
  void split(Action split, long expectedCents) {
    if (best == null) {
      return;
    }
    Price next = ofNewShare(split, expectedCents);
    if (!halt.equals("move") || !next.equals(best)) {
      doubt = "split";
    }
    best = next;
    if (rules.halts.of(stock).getReason().equals("move")) {
      resume();
    }
  }

  /** The reading that is nearer by its factor; in a tie, the higher. */
  private Price ofNewShare(Action split, long expectedCents) {
    long low = Math.min(best.cents(), best.after(split).cents());
    long high = Math.max(best.cents(), best.after(split).cents());
    return new Price(
        (double) high / expectedCents > (double) expectedCents / low ? low : high, best.millis());
  }

  @Override
  void choose() {
    isChosen = true;
    if (!halt.isEmpty()) {
      return;
    }
    if (best.millis() > closing.time + closing.round) {
      problem = "AFTER_CLOSE";
    } else if (heardAtFill.stream().anyMatch(millis -> millis > best.millis())) {
      problem = "OLDER_THAN_FILL";
    } else {
      status = "fetched";
      doubt = isConfirmed() ? doubt : "unconfirmed";
    }
  }

  /** Whether it has seen the feed within a round of the close. */
  private boolean isConfirmed() {
    long lag =
        fetches.stream()
            .mapToLong(each -> each.timeMillis() - each.priceTime())
            .reduce(rules.group.settings.getSourceDelayMillis(), Math::min);
    long feed =
        fetches.stream()
            .takeWhile(this::isUpToClose)
            .mapToLong(each -> each.timeMillis() - lag)
            .reduce(0, (earlier, later) -> later);
    return Math.max(feed, best.millis()) >= closing.time - closing.round;
  }

  @Override
  boolean keepsPrice() {
    return best != null;
  }

  @Override
  boolean isSound() {
    return halt.isEmpty() && best.millis() <= closing.time;
  }

  @Override
  boolean isOverdue() {
    return !isChosen
        && rules.now() > closing.delayEnd()
        && !fetches.stream().allMatch(this::isUpToClose);
  }

  private boolean isUpToClose(Held quote) {
    return quote.priceTime() <= closing.time;
  }
}
