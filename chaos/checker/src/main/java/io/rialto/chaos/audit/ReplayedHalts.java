package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which symbols trade, and which of their prices count. Halts follow from calls and quotes. Not
 * thread-safe.
 */
final class ReplayedHalts {
  private static final long DAY_MILLIS = 86_400_000;
  private static final long AHEAD_MILLIS_MAX = 5_000;

  /**
   * What the halts and the earlier prices make of a quote.
   *
   * @param counts false if it is outdated, or from before a split
   * @param priceTimeMillis with which next-price orders are compared; 0 if it has none
   */
  record Screened(boolean isOutdated, boolean counts, boolean trades, long priceTimeMillis) {}

  /** All spellings of a symbol, from the first time that a rule or an administrator concerns it. */
  private static final class Stock {
    long referenceCents;
    long sourceMillis;
    long priceTimeMillis;
    long cutMillis = Long.MIN_VALUE;
    Action cutBy = Action.getDefaultInstance();

    void see(AuditEvent.QuoteServer quote) {
      long source = quote.quoteServerTimeMillis();
      long time = datedMillis(quote);
      priceTimeMillis = source == sourceMillis ? Math.min(time, priceTimeMillis) : time;
      sourceMillis = source;
    }
  }

  private final EventsDue expected;
  private final ReplayedEffects effects;
  private final ReplayedQuotes quotes;
  private final Map<String, Stock> stocks = new HashMap<>();
  private final Map<String, Halt.Builder> halts = new HashMap<>();

  /** By {@link ReplayedSettings#stock}: the last quote that was not outdated. */
  private final Map<String, AuditEvent.QuoteServer> fetched = new HashMap<>();

  /** By stock, from storage format 8 on: a price that is dated before this is outdated. */
  private final Map<String, Long> knownMillis = new HashMap<>();

  /** As {@link #fetched}, unless it is from before a split. */
  private final Map<String, AuditEvent.QuoteServer> latest = new HashMap<>();

  /** A halt by the last quote, whose log time only its own record shows; else null. */
  private Halt.Builder untimed;

  private record Move(AuditEvent.QuoteServer quote, long fromCents) {}

  /**
   * The last quote's move if nobody has a stake in its stock; else null. The log does not show
   * whether the cluster knows that yet, so a halt may follow or not.
   */
  private Move unheld;

  /** Storage format 10 began after this log time, if at all. */
  long formatTenEarliestMillis = Long.MAX_VALUE;

  ReplayedHalts(EventsDue expected, ReplayedEffects effects, ReplayedQuotes quotes) {
    this.expected = expected;
    this.effects = effects;
    this.quotes = quotes;
  }

  /** Without a reason if the symbol trades. */
  Halt of(String symbol) {
    Halt.Builder halt = halts.isEmpty() ? null : halts.get(SymbolSpelling.canonical(symbol));
    return halt == null ? Halt.getDefaultInstance() : halt.build();
  }

  boolean isHalted(String symbol) {
    return !of(symbol).getReason().isEmpty();
  }

  /** The last price outside a halt; 0 if there is none. */
  long referenceCents(String symbol) {
    long cents = stock(symbol).referenceCents;
    AuditEvent.QuoteServer quote = latest.get(effects.settings.stock(symbol));
    return cents == 0 && quote != null ? quote.priceCents() : cents;
  }

  /** Storage format 8 has begun: each stock keeps its last quote that is not outdated. */
  void mergeSpellings() {
    List<AuditEvent.QuoteServer> oldestFirst =
        fetched.values().stream()
            .sorted(
                Comparator.comparingLong(AuditEvent.QuoteServer::timestampMillis)
                    .thenComparing(AuditEvent.QuoteServer::symbol, ReplayedEffects.SPELLING_ORDER))
            .toList();
    fetched.clear();
    for (AuditEvent.QuoteServer quote : oldestFirst) {
      String stock = SymbolSpelling.canonical(quote.symbol());
      AuditEvent.QuoteServer before = fetched.get(stock);
      if (before == null
          || (quote.timestampMillis() > before.timestampMillis() && !isOutdated(stock, quote))) {
        fetched.remove(stock);
        knownMillis.remove(stock);
        remember(stock, quote);
      }
    }
    fetched.forEach(
        (stock, quote) -> {
          if (latest.containsKey(quote.symbol())) {
            latest.put(stock, quote);
            quotes.promote(quote.symbol());
          } else {
            forget(stock);
          }
        });
  }

  private void remember(String stock, AuditEvent.QuoteServer quote) {
    AuditEvent.QuoteServer before = fetched.put(stock, quote);
    long source = quote.quoteServerTimeMillis();
    if (effects.settings.isFormatEight
        && source != 0
        && !isAhead(quote)
        && (before == null || before.quoteServerTimeMillis() != source)) {
      knownMillis.merge(stock, timeOf(quote), Math::max);
    }
  }

  /** A date alone covers its whole day. */
  private boolean isOutdated(String stock, AuditEvent.QuoteServer quote) {
    long source = quote.quoteServerTimeMillis();
    return source != 0
        && source + (source % DAY_MILLIS == 0 ? DAY_MILLIS - 1 : 0)
            < knownMillis.getOrDefault(stock, 0L);
  }

  Screened take(AuditEvent.QuoteServer quote, long logTimeBeforeMillis) {
    unheld = null;
    String symbol = effects.settings.stock(quote.symbol());
    if (isOutdated(symbol, quote)) {
      Stock stock = stock(symbol);
      boolean trades =
          timeOf(quote) > stock.cutMillis
              && !isHalted(symbol)
              && !isMove(quote, stock.referenceCents);
      return new Screened(true, false, trades, datedMillis(quote));
    }
    remember(symbol, quote);
    quotes.put(quote, logTimeBeforeMillis);
    return takeLatest(symbol, quote);
  }

  private Screened takeLatest(String symbol, AuditEvent.QuoteServer quote) {
    Rules rules = effects.settings.rules();
    boolean isNextPrice = effects.settings.isNextPrice();
    Stock stock =
        isNextPrice
                || rules.getHaltOnMovePercent() > 0
                || (effects.settings.isFormatEight && isHalted(symbol))
            ? tracked(symbol)
            : stock(symbol);
    stock.referenceCents = referenceCents(symbol);
    AuditEvent.QuoteServer previous = latest.put(symbol, quote);
    if (stock.sourceMillis == 0 && previous != null) {
      stock.see(previous);
    }
    stock.see(quote);
    boolean counts = timeOf(quote) > stock.cutMillis;
    if (counts) {
      watch(quote, stock.referenceCents);
    } else {
      forget(symbol);
    }
    boolean trades = counts && !isHalted(symbol);
    if (trades) {
      stock.referenceCents = quote.priceCents();
    }
    return new Screened(false, counts, trades, stock.priceTimeMillis);
  }

  private boolean isMove(AuditEvent.QuoteServer quote, long fromCents) {
    int percent = effects.settings.rules().getHaltOnMovePercent();
    return percent > 0
        && fromCents > 0
        && Math.abs(quote.priceCents() - fromCents) * 100 >= fromCents * percent;
  }

  private void watch(AuditEvent.QuoteServer quote, long fromCents) {
    String reason = of(quote.symbol()).getReason();
    if (reason.equals("move")) {
      begun(quote.symbol(), 0).setToPriceCents(quote.priceCents());
    } else if (isMove(quote, fromCents) && !reason.equals("delisted")) {
      if (reason.isEmpty() && mayBeSpared(quote)) {
        unheld = new Move(quote, fromCents);
      } else {
        haltFor(quote, fromCents);
      }
    }
  }

  private boolean mayBeSpared(AuditEvent.QuoteServer quote) {
    String stock = SymbolSpelling.canonical(quote.symbol());
    return quote.timestampMillis() + ReplayedQuotes.VALID_MILLIS >= formatTenEarliestMillis
        && effects.accounts().values().stream().noneMatch(account -> account.hasStakeIn(stock));
  }

  private void haltFor(AuditEvent.QuoteServer quote, long fromCents) {
    untimed =
        begun(quote.symbol(), 0)
            .setReason("move")
            .setFromPriceCents(fromCents)
            .setToPriceCents(quote.priceCents());
    expected.expectChange("", quote.number(), ChangeText.of("halt", untimed.build()));
  }

  /** The log shows a halt. */
  void seen(AuditEvent.Intervention event) {
    if (unheld != null && event.text().contains("reason=move")) {
      tracked(unheld.quote.symbol()).referenceCents = unheld.fromCents;
      haltFor(unheld.quote, unheld.fromCents);
      unheld = null;
    }
    if (untimed != null) {
      if (untimed.getSinceMillis() == 0) {
        untimed.setSinceMillis(event.timestampMillis());
      }
      effects.feed.halt("halt", event.number(), untimed.build());
      untimed = null;
    }
  }

  Halt halt(String symbol, AuditEvent.UserCommand call) {
    Halt.Builder halt = begun(symbol, call.timestampMillis());
    if (List.of("", "split").contains(halt.getReason())) {
      if (referenceCents(symbol) > 0) {
        tracked(symbol).referenceCents = referenceCents(symbol);
      }
      announce("halt", call.number(), halt.setReason("administrator").build());
    }
    return halt.build();
  }

  /** The symbol must be halted. */
  Halt resume(String symbol, long number) {
    Halt halt = halts.remove(SymbolSpelling.canonical(symbol)).build();
    if (halt.getReason().equals("move")) {
      tracked(symbol).referenceCents = halt.getToPriceCents();
    }
    announce("resume", number, halt);
    return halt;
  }

  boolean wasSplitAlike(Action split) {
    Stock stock = stock(split.getSymbol());
    return stock.cutBy.getNewShares() > 0
        && stock.cutBy.getNewShares() * split.getOldShares()
            == stock.cutBy.getOldShares() * split.getNewShares()
        && split.getCreatedMillis() - stock.cutMillis < DAY_MILLIS;
  }

  /** A split or a settlement begins; the next price is measured against {@code expectedCents}. */
  void cut(Action action, long expectedCents, long number) {
    Stock stock = tracked(action.getSymbol());
    stock.referenceCents = expectedCents;
    stock.cutMillis = action.getCreatedMillis();
    stock.cutBy = action;
    Halt.Builder halt =
        begun(action.getSymbol(), stock.cutMillis).clearFromPriceCents().clearToPriceCents();
    List.copyOf(latest.keySet()).stream()
        .filter(symbol -> SymbolSpelling.canonical(symbol).equals(halt.getSymbol()))
        .forEach(this::forget);
    if (action.getType().equals("settlement")) {
      halt.setReason("delisted");
    } else if (!halt.getReason().equals("administrator")) {
      halt.setReason("split");
    }
    announce("halt", number, halt.build());
  }

  private void forget(String symbol) {
    latest.remove(symbol);
    quotes.forget(symbol);
  }

  private void announce(String type, long number, Halt halt) {
    expected.expectChange("", number, ChangeText.of(type, halt));
    effects.feed.halt(type, number, halt);
  }

  private Halt.Builder begun(String symbol, long millis) {
    return halts.computeIfAbsent(
        SymbolSpelling.canonical(symbol),
        name -> Halt.newBuilder().setSymbol(name).setSinceMillis(millis));
  }

  private Stock stock(String symbol) {
    return stocks.getOrDefault(SymbolSpelling.canonical(symbol), new Stock());
  }

  private Stock tracked(String symbol) {
    return stocks.computeIfAbsent(SymbolSpelling.canonical(symbol), name -> new Stock());
  }

  static boolean isAhead(AuditEvent.QuoteServer quote) {
    return quote.quoteServerTimeMillis() > quote.timestampMillis() + AHEAD_MILLIS_MAX;
  }

  private static long datedMillis(AuditEvent.QuoteServer quote) {
    return quote.quoteServerTimeMillis() % DAY_MILLIS == 0 || isAhead(quote) ? 0 : timeOf(quote);
  }

  static long timeOf(AuditEvent.QuoteServer quote) {
    long source = quote.quoteServerTimeMillis();
    return source == 0 ? quote.timestampMillis() : Math.min(source, quote.timestampMillis());
  }
}
