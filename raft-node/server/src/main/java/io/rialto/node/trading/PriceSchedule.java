package io.rialto.node.trading;

import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.ops.Limits;
import io.rialto.proto.quotes.SignedQuote;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * When symbols with next-price orders are fetched. Each symbol has a grid of times that depends
 * only on its name and the interval, so neither the moment of an order nor a change of leader
 * shifts it. A symbol that misses its time for lack of budget stays due, and the one that has
 * waited longest goes first.
 *
 * <p>Times are log time. Confined to the sequencer's thread.
 */
final class PriceSchedule {
  private static final long HOUR_MILLIS = 3_600_000;

  /** US exchanges open at half past, and have a price a minute later. */
  private static final long OPENING_MILLIS = 1_860_000;

  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final Map<String, Turn> turns = new LinkedHashMap<>();
  private final Set<String> inFlight = new HashSet<>();
  private long intervalMillis;
  private long lookedMillis;
  private long pausedUntilMillis;
  private boolean isShortOfBudget;

  private static final class Turn {
    ArmedSymbol armed;

    /** When it was last fetched, or armed. */
    long waitingSinceMillis;

    SignedQuote latest = SignedQuote.getDefaultInstance();
    long changedMillis;
    long deferredMillis;
    boolean isQuiet;
  }

  /**
   * Takes the symbols that are armed now.
   *
   * @param waitingSince gives the time from which a symbol waits that is new here
   */
  void follow(List<ArmedSymbol> armed, long interval, ToLongFunction<String> waitingSince) {
    intervalMillis = interval;
    turns.keySet().retainAll(armed.stream().map(ArmedSymbol::symbol).collect(Collectors.toSet()));
    for (ArmedSymbol symbol : armed) {
      Turn turn = turns.computeIfAbsent(symbol.symbol(), name -> new Turn());
      if (turn.armed == null) {
        turn.waitingSinceMillis = waitingSince.applyAsLong(symbol.symbol());
      }
      turn.armed = symbol;
    }
  }

  /** Those whose time has come and that are not being fetched, longest-waiting first. */
  List<ArmedSymbol> due(long now) {
    return turns.values().stream()
        .filter(turn -> !inFlight.contains(turn.armed.symbol()) && dueMillis(turn) <= now)
        .sorted(
            Comparator.comparingLong(
                turn -> Math.max(turn.waitingSinceMillis, turn.deferredMillis)))
        .map(turn -> turn.armed)
        .toList();
  }

  /** Those to fetch now. Short of budget it is one, so that they reach the proxy in order. */
  List<ArmedSymbol> take(long now) {
    if (now < lookedMillis) {
      rewind(now);
    }
    lookedMillis = now;
    if (now < pausedUntilMillis) {
      return List.of();
    }
    List<ArmedSymbol> due = due(now);
    isShortOfBudget &= !due.isEmpty() || !inFlight.isEmpty();
    int room = Limits.REFRESHES_OUTSTANDING_MAX - inFlight.size();
    List<ArmedSymbol> taken =
        due.stream().limit(isShortOfBudget ? Math.min(1, room) : room).toList();
    taken.forEach(symbol -> inFlight.add(symbol.symbol()));
    return taken;
  }

  private long dueMillis(Turn turn) {
    long phase = (turn.armed.symbol().hashCode() * GOLDEN_RATIO) >>> Integer.SIZE;
    long from =
        turn.isQuiet && intervalMillis < HOUR_MILLIS
            ? nextOnGrid(turn.waitingSinceMillis, HOUR_MILLIS, OPENING_MILLIS)
            : turn.waitingSinceMillis;
    return nextOnGrid(from, intervalMillis, phase);
  }

  private static long nextOnGrid(long after, long step, long phase) {
    return after + step - Math.floorMod(after - phase, step);
  }

  /** The fetch that began at {@code askedMillis} has brought a quote. */
  void fetched(SignedQuote quote, long askedMillis, boolean hasDailyBudget) {
    pass(quote.getSymbol(), askedMillis);
    Turn turn = turns.get(quote.getSymbol());
    if (turn == null) {
      return;
    }
    if (quote.getPriceCents() != turn.latest.getPriceCents()
        || quote.getQuoteServerTimeMillis() != turn.latest.getQuoteServerTimeMillis()) {
      turn.changedMillis = askedMillis;
    }
    turn.latest = quote;
    turn.isQuiet = hasDailyBudget && askedMillis - turn.changedMillis >= Limits.PRICE_QUIET_MILLIS;
  }

  /** The symbol has had its turn, with a quote or without. */
  void pass(String symbol, long askedMillis) {
    inFlight.remove(symbol);
    Turn turn = turns.get(symbol);
    if (turn != null) {
      turn.waitingSinceMillis =
          Math.max(turn.waitingSinceMillis, Math.min(askedMillis, lookedMillis));
      turn.isQuiet = false;
      turn.deferredMillis = 0;
    }
  }

  /** No symbol can be fetched for a while. This one keeps its place. */
  void pause(String symbol, long now, long millis) {
    inFlight.remove(symbol);
    isShortOfBudget = true;
    // Asking costs no budget, and a new key or plan ends a long pause early.
    pausedUntilMillis = now + Math.min(millis, Limits.RETRY_QUOTE_MILLIS_MAX);
  }

  /** The symbol stays due, but lets those that wait go first: it may have caused the pause. */
  void defer(String symbol, long now) {
    Turn turn = turns.get(symbol);
    if (turn != null) {
      turn.deferredMillis = now;
    }
  }

  /** Log time has gone back. */
  private void rewind(long now) {
    pausedUntilMillis = 0;
    turns
        .values()
        .forEach(
            turn -> {
              turn.waitingSinceMillis = Math.min(turn.waitingSinceMillis, now);
              turn.deferredMillis = 0;
            });
  }
}
