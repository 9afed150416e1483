package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What a leader needs to know of the state when it fetches prices. */
public final class PriceReader {
  private PriceReader() {}

  /**
   * A stock that a closing wants on the schedule.
   *
   * @param symbol as the source spells it
   * @param fromMillis the log time before which a fetch does not count
   */
  public record ClosingFetch(String symbol, long fromMillis) {}

  public static List<ClosingFetch> closingFetches(Chassis chassis) {
    return ((TradingMachine) chassis.machine()).closingFetches();
  }

  /** The spelling under which the source prices the stock, or else this one. */
  public static String spellingToFetch(Chassis chassis, String symbol) {
    return ((TradingMachine) chassis.machine()).spellingToFetch(symbol);
  }

  /** Whether the source has dropped the stock under another spelling, and so may know this one. */
  public static boolean mayBeRespelled(Chassis chassis, String symbol) {
    return ((TradingMachine) chassis.machine()).mayBeRespelled(symbol);
  }

  /** Whether the symbol has an open order or an armed trigger. */
  public static boolean isArmed(Chassis chassis, String symbol) {
    return ((TradingMachine) chassis.machine()).isArmed(symbol);
  }

  /**
   * How many orders and triggers the stock's latest quote may not have fired yet, at most.
   *
   * @param isQuoteAhead whether that quote is in an entry that is yet to be applied
   */
  public static long leftToFire(Chassis chassis, String symbol, boolean isQuoteAhead) {
    return ((TradingMachine) chassis.machine()).leftToFire(symbol, isQuoteAhead);
  }

  /** Whether the symbol has a quote of any age, from after its last split. */
  public static boolean hasPrice(StateReader state, String symbol) {
    HeldQuote quote = QuoteBoard.newest(state, symbol);
    return quote != null && new Listings(state).counts(quote);
  }

  /** Whether the symbol has a quote, also an outdated one, or a halt, or has had an action. */
  public static boolean isKnown(StateReader state, String symbol) {
    Listings listings = new Listings(state);
    return QuoteBoard.newest(state, symbol) != null
        || listings.halt(symbol).isPresent()
        || !listings.of(symbol).equals(Listing.NONE);
  }

  /**
   * Whether a symbol without a quote may have orders or holders. Shares are bought at a quote, so
   * it has no holders unless quotes have been evicted.
   */
  public static boolean mayBeInUse(Chassis chassis, String symbol) {
    return isArmed(chassis, symbol)
        || Trading.quoteTimes(chassis).size() >= MachineLimits.QUOTES_KEPT;
  }

  /** Whether any account has shares. */
  public static boolean hasHoldings(StateReader state) {
    boolean[] found = {false};
    state.scan(
        Table.HOLDINGS,
        new byte[0],
        null,
        (_, _) -> {
          found[0] = true;
          return false;
        });
    return found[0];
  }

  /** The symbols of a user's open orders and triggers. */
  public static Set<String> orderSymbols(StateReader state, String user) {
    Set<String> symbols = new TreeSet<>();
    Account account = Account.load(new UserRows(user, state, RowSink.NOWHERE));
    if (account != null) {
      OrderRules.open(state, user).forEach(order -> symbols.add(order.symbol()));
      for (Side side : Side.values()) {
        account.standing(side).forEach(trigger -> symbols.add(trigger.symbol()));
      }
    }
    return symbols;
  }

  /** Why a quote with these times can fill no next-price order; empty if it can. */
  public static String timeFault(long fetchedMillis, long sourceMillis) {
    HeldQuote quote = new HeldQuote("", 0, fetchedMillis, "", sourceMillis);
    if (quote.isDated()) {
      return "";
    }
    return quote.hasTimeOfDay() ? "SOURCE_TIME_AHEAD" : HeldQuote.NO_SOURCE_TIME;
  }
}
