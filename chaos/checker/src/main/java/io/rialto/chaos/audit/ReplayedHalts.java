package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.SymbolSpelling;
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

  /** All spellings of a symbol, from the first time that a rule or an administrator concerns it. */
  private static final class Stock {
    long referenceCents;
    long sourceMillis;
    long priceTimeMillis;
    long cutMillis = Long.MIN_VALUE;
    Action cutBy = Action.getDefaultInstance();

    void see(AuditEvent.QuoteServer quote) {
      long source = quote.quoteServerTimeMillis();
      boolean isDated =
          source % DAY_MILLIS != 0 && source <= quote.timestampMillis() + AHEAD_MILLIS_MAX;
      long time = isDated ? timeOf(quote) : 0;
      priceTimeMillis = source == sourceMillis ? Math.min(time, priceTimeMillis) : time;
      sourceMillis = source;
    }
  }

  private final EventsDue expected;
  private final ReplayedEffects effects;
  private final ReplayedQuotes quotes;
  private final Map<String, Stock> stocks = new HashMap<>();
  private final Map<String, Halt.Builder> halts = new HashMap<>();

  /** By spelling, unless it is from before a split. */
  private final Map<String, AuditEvent.QuoteServer> latest = new HashMap<>();

  /** A halt by the last quote, whose log time only its own record shows; else null. */
  private Halt.Builder untimed;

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
    return cents == 0 && latest.containsKey(symbol) ? latest.get(symbol).priceCents() : cents;
  }

  QuoteTerms take(AuditEvent.QuoteServer quote) {
    String symbol = quote.symbol();
    Rules rules = effects.settings.rules();
    boolean isNextPrice = effects.settings.isNextPrice();
    Stock stock = isNextPrice || rules.getHaltOnMovePercent() > 0 ? tracked(symbol) : stock(symbol);
    stock.referenceCents = referenceCents(symbol);
    AuditEvent.QuoteServer previous = latest.put(symbol, quote);
    if (stock.sourceMillis == 0 && previous != null) {
      stock.see(previous);
    }
    stock.see(quote);
    boolean counts = timeOf(quote) > stock.cutMillis;
    if (counts) {
      watch(quote, stock.referenceCents, rules.getHaltOnMovePercent());
    } else {
      forget(symbol);
    }
    boolean trades = counts && !isHalted(symbol);
    if (trades) {
      stock.referenceCents = quote.priceCents();
    }
    return new QuoteTerms(trades, isNextPrice, stock.priceTimeMillis, rules.getMinimumPriceCents());
  }

  private void watch(AuditEvent.QuoteServer quote, long fromCents, int percent) {
    String reason = of(quote.symbol()).getReason();
    boolean isMove =
        percent > 0
            && fromCents > 0
            && Math.abs(quote.priceCents() - fromCents) * 100 >= fromCents * percent;
    if (reason.equals("move")) {
      begun(quote.symbol(), 0).setToPriceCents(quote.priceCents());
    } else if (isMove && !reason.equals("delisted")) {
      untimed =
          begun(quote.symbol(), 0)
              .setReason("move")
              .setFromPriceCents(fromCents)
              .setToPriceCents(quote.priceCents());
      expected.expectChange("", quote.number(), ChangeText.of("halt", untimed.build()));
    }
  }

  /** The log shows a halt. */
  void seen(AuditEvent.Intervention event) {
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

  private static long timeOf(AuditEvent.QuoteServer quote) {
    long source = quote.quoteServerTimeMillis();
    return source == 0 ? quote.timestampMillis() : Math.min(source, quote.timestampMillis());
  }
}
