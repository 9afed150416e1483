package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.SignedQuote;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * When stocks are fetched for next-price orders and for a closing. Each stock has a grid of times
 * that depends only on its name and the interval, so neither the moment of an order nor a change of
 * leader shifts it. If the source has a budget, a {@link Timetable} gives each time a slot. A stock
 * whose fetch is refused stays due, and the one that has waited longest goes first.
 *
 * <p>Times are log time. Confined to the sequencer's thread.
 *
 * <p>The schedule does not wait behind traders' requests: up to 48 of its fetches are in flight
 * besides theirs, and any more wait for those. At the proxy they go first and bypass the cache, and
 * no policy hedges them or refreshes them early. After a failed one the proxy pauses that stock for
 * up to a minute, or for up to 15 after a final answer, and a trader's successful lookup does not
 * end the pause.
 *
 * <p>A lookup's quote is discarded if its stock gets an order before the quote is in the log. A
 * quote that was fetched ahead for an order is seen by nobody until then, so it gives no choice of
 * price, and its order uses it even if the interval has passed.
 *
 * <p>With a daily budget, a stock whose price and time have not changed for ten minutes is fetched
 * only once an hour, at its first time after minute 31. So a real-time feed is picked up just after
 * the US market opens, and a delayed one an hour later. Firm bookings stay when the pace changes,
 * and a closing's fetches are not slowed.
 */
final class PriceSchedule {
  /** With a daily budget, a scheduled symbol that is unchanged for so long is fetched hourly. */
  private static final int PRICE_QUIET_MILLIS = 600_000;

  private static final long HOUR_MILLIS = 3_600_000;

  /** US exchanges open at half past, and have a price a minute later. */
  private static final long OPENING_MILLIS = 1_860_000;

  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final Map<String, Turn> turns = new LinkedHashMap<>();
  private final Set<String> inFlight = new HashSet<>();
  private Rules rules = Rules.getDefaultInstance();
  private HttpSourceStatus budget = HttpSourceStatus.getDefaultInstance();

  /** Null without a budget. */
  private Timetable timetable;

  private long lookedMillis;
  private long pausedUntilMillis;
  private boolean isShortOfBudget;

  /** Under latest-price, nothing spreads a closing's requests over a daily budget. */
  private boolean isUnpaced;

  /**
   * Why a stock is on the schedule.
   *
   * @param closingFromMillis from when a closing counts its fetches; {@link #NEVER} without one
   */
  record Wish(ArmedSymbol ask, boolean hasOrders, long closingFromMillis) {
    static final long NEVER = Long.MAX_VALUE;

    static Wish ofOrders(ArmedSymbol ask) {
      return new Wish(ask, true, NEVER);
    }

    boolean isForClosing() {
      return closingFromMillis != NEVER;
    }

    long fromMillis() {
      return hasOrders ? 0 : closingFromMillis;
    }
  }

  private static final class Turn {
    final String stock;
    Wish wish;

    /** Null until the timetable has seen it. */
    Timetable.Row row;

    boolean hasSlot;

    /** When it was last fetched, or armed. */
    long waitingSinceMillis;

    SignedQuote latest = SignedQuote.getDefaultInstance();
    long changedMillis;
    long deferredMillis;
    boolean isQuiet;

    Turn(String stock, long waitingSinceMillis) {
      this.stock = stock;
      this.waitingSinceMillis = waitingSinceMillis;
    }
  }

  /**
   * Takes the stocks that are wanted now.
   *
   * @param waitingSince gives the time from which a stock waits that is new here
   */
  void follow(
      Map<String, Wish> wishes, Rules current, ToLongFunction<String> waitingSince, long now) {
    if (now < lookedMillis) {
      rewind(now);
    }
    lookedMillis = now;
    if (current.getPriceIntervalMillis() != rules.getPriceIntervalMillis()) {
      dropTimetable();
    }
    rules = current;
    turns.keySet().retainAll(wishes.keySet());
    wishes.forEach(
        (stock, wish) -> {
          Turn turn = turns.get(stock);
          if (turn == null
              || Math.max(now, turn.wish.fromMillis()) != Math.max(now, wish.fromMillis())) {
            turn = new Turn(stock, waitingSince.applyAsLong(stock));
            turns.put(stock, turn);
          }
          turn.wish = wish;
        });
  }

  /** Fits the coming fetches into the source's budget, if it has one. */
  void plan(HttpSourceStatus source, boolean isNextPrice, long now) {
    if (source.getPerMinute() != budget.getPerMinute()
        || source.getPerDay() != budget.getPerDay()) {
      dropTimetable();
    }
    budget = source;
    isUnpaced = !isNextPrice && source.hasPerDay();
    if (!source.hasPerMinute() && !source.hasPerDay()) {
      return;
    }
    if (timetable == null) {
      timetable = new Timetable(source.getPerMinute());
    }
    for (Turn turn : turns.values()) {
      if (turn.row == null) {
        turn.row =
            timetable
            .new Row(
                Math.max(now, turn.wish.fromMillis()),
                turn.waitingSinceMillis,
                after -> dueMillis(turn, after),
                () -> feedDelayMillis(turn.latest));
      }
      turn.hasSlot |= turn.row.call(now);
    }
    timetable.plan(
        rows(),
        now,
        isNextPrice && source.hasScheduleLeft() ? source.getScheduleLeft() : Long.MAX_VALUE);
  }

  /** A feed is no later than its price was old. */
  private long feedDelayMillis(SignedQuote quote) {
    long ageMillis = quote.getTimeMillis() - quote.getQuoteServerTimeMillis();
    return PriceReader.timeFault(quote.getTimeMillis(), quote.getQuoteServerTimeMillis()).isEmpty()
        ? Math.min(Math.max(0, ageMillis), rules.getSourceDelayMillis())
        : rules.getSourceDelayMillis();
  }

  private List<Timetable.Row> rows() {
    return turns.values().stream().map(turn -> turn.row).filter(Objects::nonNull).toList();
  }

  private void dropTimetable() {
    timetable = null;
    turns.values().forEach(turn -> turn.row = null);
  }

  /** See {@link Timetable#load}. */
  int load(long now) {
    return timetable == null ? 0 : timetable.load(rows(), now);
  }

  /** Null unless the stock is on the schedule by now. */
  Wish wish(String stock) {
    Turn turn = turns.get(stock);
    return turn == null || turn.wish.fromMillis() > lookedMillis ? null : turn.wish;
  }

  /** As {@link FetchOutcomes#scheduled}, of the stocks with orders. */
  Map<String, FetchOutcomes.NextFetch> nextFetches() {
    return turns.values().stream()
        .filter(turn -> turn.wish.hasOrders())
        .collect(
            Collectors.toMap(
                turn -> turn.stock,
                turn ->
                    new FetchOutcomes.NextFetch(
                        turn.row == null
                            ? dueMillis(turn, turn.waitingSinceMillis)
                            : turn.row.nextMillis(),
                        turn.isQuiet)));
  }

  /** The stocks that wait long for a slot. */
  List<String> late(long now) {
    return turns.values().stream()
        .filter(turn -> turn.row != null && turn.row.isLate(now))
        .map(turn -> turn.stock)
        .toList();
  }

  /** The stocks whose time has come and that are not being fetched, longest-waiting first. */
  List<String> due(long now) {
    return turns.values().stream()
        .filter(turn -> !inFlight.contains(turn.stock) && turn.wish.fromMillis() <= now)
        .filter(
            turn ->
                timetable == null ? dueMillis(turn, turn.waitingSinceMillis) <= now : turn.hasSlot)
        .sorted(
            Comparator.comparingLong(
                turn -> Math.max(turn.waitingSinceMillis, turn.deferredMillis)))
        .map(turn -> turn.stock)
        .toList();
  }

  /** Those to fetch now. Short of budget it is one, so that they reach the proxy in order. */
  List<String> take(long now) {
    if (now < pausedUntilMillis) {
      return List.of();
    }
    List<String> due = due(now);
    isShortOfBudget &= !due.isEmpty() || !inFlight.isEmpty();
    int room = QuoteLimits.REFRESHES_OUTSTANDING_MAX - inFlight.size();
    List<String> taken = due.stream().limit(isShortOfBudget ? Math.min(1, room) : room).toList();
    inFlight.addAll(taken);
    return taken;
  }

  /** A closing need not wait for the grid: nobody picks its beginning, nor the end of its delay. */
  private long dueMillis(Turn turn, long after) {
    Wish wish = turn.wish;
    if (after < wish.fromMillis()) {
      return wish.fromMillis();
    }
    long intervalMillis = rules.getPriceIntervalMillis();
    long phase = (turn.stock.hashCode() * GOLDEN_RATIO) >>> Integer.SIZE;
    if (!wish.isForClosing()) {
      long from =
          turn.isQuiet && intervalMillis < HOUR_MILLIS
              ? nextOnGrid(after, HOUR_MILLIS, OPENING_MILLIS)
              : after;
      return nextOnGrid(from, intervalMillis, phase);
    }
    long nextMillis =
        isUnpaced
            ? after + 2 * intervalMillis + rules.getSourceDelayMillis() + 1
            : nextOnGrid(after, intervalMillis, phase);
    return LongStream.of(
            wish.closingFromMillis(), rules.getClosesMillis() + rules.getSourceDelayMillis() + 1)
        .filter(time -> time > after)
        .reduce(nextMillis, Math::min);
  }

  private static long nextOnGrid(long after, long step, long phase) {
    return after + step - Math.floorMod(after - phase, step);
  }

  /** The fetch that began at {@code askedMillis} has brought a quote. */
  void fetched(String stock, SignedQuote quote, long askedMillis) {
    pass(stock, askedMillis);
    Turn turn = turns.get(stock);
    if (turn == null) {
      return;
    }
    if (quote.getPriceCents() != turn.latest.getPriceCents()
        || quote.getQuoteServerTimeMillis() != turn.latest.getQuoteServerTimeMillis()) {
      turn.changedMillis = askedMillis;
    }
    turn.latest = quote;
    turn.isQuiet = budget.hasPerDay() && askedMillis - turn.changedMillis >= PRICE_QUIET_MILLIS;
  }

  /** The stock has had its turn, with a quote or without. */
  void pass(String stock, long askedMillis) {
    inFlight.remove(stock);
    Turn turn = turns.get(stock);
    if (turn != null) {
      turn.waitingSinceMillis =
          Math.max(turn.waitingSinceMillis, Math.min(askedMillis, lookedMillis));
      turn.isQuiet = false;
      turn.hasSlot = false;
      turn.deferredMillis = 0;
    }
  }

  /** No stock can be fetched for a while. This one keeps its place. */
  void pause(String stock, long now, long millis) {
    inFlight.remove(stock);
    isShortOfBudget = true;
    // Asking costs no budget, and a new key or plan ends a long pause early.
    pausedUntilMillis = now + Math.min(millis, QuoteLimits.RETRY_QUOTE_MILLIS_MAX);
  }

  /** The stock stays due, but lets those that wait go first: it may have caused the pause. */
  void defer(String stock, long now) {
    Turn turn = turns.get(stock);
    if (turn != null) {
      turn.deferredMillis = now;
    }
  }

  /** Log time has gone back. */
  private void rewind(long now) {
    pausedUntilMillis = 0;
    dropTimetable();
    turns
        .values()
        .forEach(
            turn -> {
              turn.waitingSinceMillis = Math.min(turn.waitingSinceMillis, now);
              turn.deferredMillis = 0;
            });
  }
}
