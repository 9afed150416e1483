package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chooses the prices of a running closing (docs/concepts/closings.md, "Which price counts"). It
 * sees only scheduled quotes, whose times no trader picks.
 */
final class ClosingPrices {
  private static final String SPLIT = "SPLIT";

  private final Rows rows;
  private final Settings settings;
  private final Listings listings;
  private final long number;
  private final long timeMillis;
  private final boolean isFinal;

  /** Fetches count from here on, and a price that is dated before is stale. */
  private final long fromMillis;

  private final Map<String, ClosingStock> stocks = new TreeMap<>();
  private final TreeSet<String> waiting = new TreeSet<>();

  ClosingPrices(Rows rows, Settings settings, Closing closing, long fromMillis) {
    this.rows = rows;
    this.settings = settings;
    this.fromMillis = fromMillis;
    listings = new Listings(rows);
    number = closing.getNumber();
    timeMillis = closing.getTimeMillis();
    isFinal = closing.getFinal();
    new ClosingRows(rows)
        .stocks(
            closing,
            "",
            stock -> {
              hold(stock);
              return true;
            });
  }

  long fromMillis() {
    return fromMillis;
  }

  /** By then, every price up to the closing's time has reached the source's feed. */
  long delayEndMillis() {
    return timeMillis + settings.rules().getSourceDelayMillis();
  }

  boolean isCompleteAt(long nowMillis) {
    return waiting.isEmpty() && nowMillis > delayEndMillis();
  }

  void describe(Closing.Builder closing) {
    closing
        .setSymbols(stocks.size())
        .setWaitingSymbols(waiting.size())
        .setWaitsUntilMillis(delayEndMillis());
  }

  /** What the leader is still to fetch. */
  List<PriceReader.ClosingFetch> fetches(QuoteBoard quotes) {
    return waiting.stream()
        .map(stocks::get)
        .filter(stock -> stock.fetch() != ClosingStock.Fetch.NO_MORE)
        .map(
            stock ->
                new PriceReader.ClosingFetch(
                    quotes.spellingOf(stock.spelling()), countsFromMillis(stock)))
        .toList();
  }

  private long countsFromMillis(ClosingStock stock) {
    return switch (stock.fetch()) {
      case ON_SCHEDULE -> fromMillis;
      case AFTER_DELAY -> delayEndMillis() + 1;
      case NO_MORE -> Long.MAX_VALUE;
    };
  }

  Optional<Listing.Price> priceOf(String symbol) {
    return find(symbol)
        .map(ClosingStock::price)
        .filter(ClosingPrice::hasPriceCents)
        .map(price -> new Listing.Price(price.getPriceCents(), price.getPriceTimeMillis()));
  }

  /** Somebody holds the symbol. A fill that was due can still buy one that is being settled. */
  void add(String symbol) {
    if (find(symbol).isEmpty()
        && stocks.size() < MachineLimits.CLOSING_STOCKS_MAX
        && listings
            .halt(symbol)
            .filter(halt -> halt.getReason().equals(Halts.DELISTED))
            .isEmpty()) {
      store(ClosingStock.unpriced(symbol));
    }
  }

  /** A scheduled quote has come, and has been screened for a move. */
  void see(HeldQuote quote, boolean isLatest) {
    ClosingStock stock = toFetchAt(quote.symbol(), quote.timeMillis()).orElse(null);
    if (stock == null) {
      return;
    }
    boolean isLate = quote.timeMillis() > delayEndMillis();
    if (!isLatest) {
      store(lacking(stock, Detail.STALE_PRICE.name(), isLate));
    } else if (!listings.counts(quote)) {
      store(lacking(stock, SPLIT, isLate));
    } else if (isLate || !quote.isAhead()) {
      store(seeing(stock, quote, isLate));
    }
  }

  private ClosingStock seeing(ClosingStock stock, HeldQuote quote, boolean isLate) {
    String haltReason =
        listings
            .halt(quote.symbol())
            .map(Halt::getReason)
            .filter(reason -> !reason.equals(Halts.SPLIT))
            .orElse("");
    ClosingStock taken = stock.at(Listing.Price.of(quote)).underHalt(haltReason);
    if (quote.priceTimeMillis() > timeMillis) {
      return chosen(isFresh(stock) ? stock : taken);
    }
    if (isLate) {
      return chosen(taken);
    }
    boolean isMarketClosed =
        quote.timeMillis() - quote.priceTimeMillis() > settings.rules().getSourceDelayMillis();
    return isMarketClosed ? taken.fetching(ClosingStock.Fetch.AFTER_DELAY) : taken;
  }

  /** The source has given its final answer. */
  void refused(MissingQuote answer, long nowMillis) {
    toFetchAt(answer.symbol(), nowMillis)
        .ifPresent(
            stock -> store(lacking(stock, answer.reason().name(), nowMillis > delayEndMillis())));
  }

  private ClosingStock lacking(ClosingStock stock, String problem, boolean isLate) {
    if (isFresh(stock)) {
      return isLate ? chosen(stock) : stock;
    }
    return isLate && !isFinal
        ? atLatestPrice(stock.withProblem(problem))
        : stock.withProblem(problem);
  }

  private boolean isFresh(ClosingStock stock) {
    return stock.price().hasPriceCents() && stock.price().getPriceTimeMillis() >= fromMillis;
  }

  /** No later quote replaces its price. Under a halt, that may be the price of a split share. */
  private ClosingStock chosen(ClosingStock stock) {
    if (stock.haltReason().isEmpty()) {
      return stock.endedAs(ClosingStock.FETCHED);
    }
    return isFinal ? stock.fetching(ClosingStock.Fetch.NO_MORE) : atLatestPrice(stock);
  }

  private ClosingStock atLatestPrice(ClosingStock stock) {
    ClosingStock ended =
        ClosingStock.unpriced(stock.spelling())
            .withProblem(stock.price().getProblem())
            .endedAs(ClosingStock.LATEST);
    return listings.valuationPrice(stock.symbol()).map(ended::at).orElse(ended);
  }

  /** Whether a daily closing has waited long enough for some stock. */
  boolean isOverdue(long nowMillis) {
    return !isFinal
        && !waiting.isEmpty()
        && nowMillis > delayEndMillis() + MachineLimits.CLOSING_LATE_MILLIS_MAX;
  }

  void stopWaitingForOne() {
    ClosingStock stock = stocks.get(waiting.first());
    store(isFresh(stock) ? chosen(stock) : atLatestPrice(stock));
  }

  /** An administrator has accepted the prices that came under the halt. */
  void resumed(String symbol) {
    find(symbol)
        .filter(stock -> stock.isWaiting() && !stock.haltReason().isEmpty())
        .map(stock -> stock.underHalt(""))
        .ifPresent(
            stock -> store(stock.fetch() == ClosingStock.Fetch.NO_MORE ? chosen(stock) : stock));
  }

  /**
   * A split or settlement begins. As for a split's fractions, only a price that has moved is known
   * to be that of a new share.
   */
  void actionBegins(Action action, long nowMillis) {
    ClosingStock stock = find(action.getSymbol()).orElse(null);
    if (stock == null) {
      return;
    }
    if (action.getType().equals(Actions.SETTLEMENT)) {
      stocks.remove(stock.symbol());
      waiting.remove(stock.symbol());
      rows.delete(Table.CLOSINGS, ClosingRows.priceKey(number, stock.symbol()));
    } else if (stock.isWaiting()
        && stock.haltReason().equals(Halts.MOVE)
        && nowMillis > timeMillis) {
      store(chosen(stock.underHalt("")));
    } else {
      store(ClosingStock.unpriced(stock.spelling()).withProblem(SPLIT));
    }
  }

  boolean isFinalAndPast(long nowMillis) {
    return isFinal && nowMillis > timeMillis;
  }

  /** Whether the final closing has a sound price, which a split or settlement would replace. */
  boolean hasFinalPrice(String symbol, long nowMillis) {
    return isFinalAndPast(nowMillis)
        && find(symbol)
            .filter(stock -> stock.price().hasPriceCents())
            .filter(stock -> !stock.isWaiting() || stock.price().getProblem().isEmpty())
            .isPresent();
  }

  /** An administrator sets a price, or corrects one. Empty if the closing needs no help with it. */
  Optional<ClosingPrice> decide(String symbol, long cents, long nowMillis) {
    Optional<ClosingStock> decided =
        find(symbol)
            .filter(stock -> !stock.price().getStatus().equals(ClosingStock.FETCHED))
            .filter(stock -> !stock.price().getProblem().isEmpty() || nowMillis > delayEndMillis())
            .map(
                stock ->
                    stock.at(new Listing.Price(cents, timeMillis)).endedAs(ClosingStock.DECIDED));
    decided.ifPresent(this::store);
    return decided.map(ClosingStock::price);
  }

  private Optional<ClosingStock> toFetchAt(String symbol, long millis) {
    return find(symbol).filter(stock -> millis >= countsFromMillis(stock));
  }

  private Optional<ClosingStock> find(String symbol) {
    return Optional.ofNullable(stocks.get(SymbolSpelling.canonical(symbol)));
  }

  private void store(ClosingStock stock) {
    hold(stock);
    rows.put(Table.CLOSINGS, ClosingRows.priceKey(number, stock.symbol()), stock.encode());
  }

  private void hold(ClosingStock stock) {
    stocks.put(stock.symbol(), stock);
    if (stock.isWaiting()) {
      waiting.add(stock.symbol());
    } else {
      waiting.remove(stock.symbol());
    }
  }
}
