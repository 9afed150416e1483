package io.rialto.node.trading;

import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lookups that were begun ahead of their command's turn, by the spelling that is fetched.
 *
 * <p>Such a quote is held here, unseen, and goes into the log when a command that needs it has its
 * turn. So it has no effect on the user's earlier commands, and the audit log gives it its
 * command's number, just as if it had been fetched then. Confined to the sequencer's thread.
 *
 * <p>For example, if alice cancels her limit order in ABC and then buys ABC, the quote for the buy
 * does not fill the order that she has just canceled. A held quote is logged sooner if another
 * user's command or a refresh needs it, or when it has been held for too long. The audit log then
 * still names alice, but with a transaction number of its own, unless her client has numbered the
 * command. A leader change drops all held quotes.
 *
 * <p>The leader looks ahead within the {@code LOOK_AHEAD} limits, the user's tier and {@link
 * AheadBudget}. Beyond those, or if such a lookup fails, the command gets its lookup when it has
 * its turn. It does not look ahead for a stock on the schedule, for a repeat of a command, for a
 * user without an account, or for a BUY without funds. It estimates those funds: each earlier ADD
 * succeeds, and each earlier BUY and SET_BUY_AMOUNT spends its amount. Earlier orders and
 * withdrawals are not counted, so a BUY behind one can cost a needless lookup.
 *
 * <p>At the proxy these lookups yield to those of commands. Under next-price all lookups have one
 * priority there, so with few connections a basket can delay another user's lookup.
 */
final class QuotesAhead {

  /**
   * One lookup, which its command has paid for.
   *
   * @param quote null unless it is held
   * @param failure null unless it has failed
   */
  record Lookup(
      String symbol,
      Waiting command,
      long askedMillis,
      FreshQuote quote,
      QuoteUnavailableException failure) {}

  /** In flight or held. */
  private final Map<String, Lookup> open = new LinkedHashMap<>();

  private final Map<String, Integer> openByUser = new HashMap<>();

  /** Those that have ended before their command's turn, which then need not pay again. */
  private final ArrayDeque<Lookup> unused = new ArrayDeque<>();

  boolean hasRoom() {
    return open.size() < TradingLimits.LOOK_AHEAD_QUOTES_MAX;
  }

  boolean hasRoom(String user) {
    return openByUser.getOrDefault(user, 0) < TradingLimits.LOOK_AHEAD_USER_QUOTES_MAX;
  }

  void begin(String symbol, Waiting command, long logTime) {
    takeUnused(symbol, command);
    open.put(symbol, new Lookup(symbol, command, logTime, null, null));
    openByUser.merge(command.laneName(), 1, Integer::sum);
  }

  boolean isInFlight(String symbol) {
    return open.containsKey(symbol) && !isHeld(symbol);
  }

  boolean isHeld(String symbol) {
    return open.containsKey(symbol) && open.get(symbol).quote() != null;
  }

  void hold(String symbol, FreshQuote quote) {
    Lookup asked = open.get(symbol);
    open.put(symbol, new Lookup(symbol, asked.command(), asked.askedMillis(), quote, null));
  }

  /** Ends a lookup that is in flight or held; {@code failure} is null unless it has failed. */
  Lookup end(String symbol, QuoteUnavailableException failure) {
    Lookup ended = open.remove(symbol);
    openByUser.merge(ended.command().laneName(), -1, (had, less) -> had == 1 ? null : had + less);
    if (unused.size() == TradingLimits.LOOK_AHEAD_QUOTES_MAX) {
      unused.remove();
    }
    unused.add(new Lookup(symbol, ended.command(), ended.askedMillis(), null, failure));
    return ended;
  }

  /** The lookup that was made for this command, and has ended. */
  Optional<Lookup> unused(String symbol, Waiting command) {
    return unused.stream()
        .filter(each -> each.symbol().equals(symbol) && each.command().isAttemptOf(command))
        .findFirst();
  }

  /** Whether there was one; it is forgotten. */
  boolean takeUnused(String symbol, Waiting command) {
    return unused.removeIf(
        each -> each.symbol().equals(symbol) && each.command().isAttemptOf(command));
  }

  /** Forgets old lookups, and names the quotes that have been held for too long. */
  List<String> expire(long logTime) {
    unused.removeIf(each -> logTime - each.askedMillis() > QuoteLimits.QUOTE_AGE_MILLIS_MAX);
    long oldestMillis = logTime - TradingLimits.LOOK_AHEAD_HOLD_MILLIS_MAX;
    return open.values().stream()
        .filter(each -> each.quote() != null)
        .filter(
            each ->
                Math.min(each.askedMillis(), each.quote().quote().getTimeMillis()) <= oldestMillis)
        .map(Lookup::symbol)
        .toList();
  }

  void clear() {
    open.clear();
    openByUser.clear();
    unused.clear();
  }
}
