package io.rialto.node.machine.trading;

import io.rialto.proto.calls.ClosingPrice;

/**
 * The rule of the final closing: the newest fetched price that is dated up to the close. Until it
 * has one, a stock holds the first later price, which an administrator may have to accept.
 */
record FinalPriceChoice(Listings listings, Settings settings, long closeMillis, FetchRound round)
    implements PriceChoice {
  static final String AFTER_CLOSE = "AFTER_CLOSE";
  static final String UNCONFIRMED = "unconfirmed";

  private static final String OLDER_THAN_FILL = "OLDER_THAN_FILL";
  private static final String BEFORE_SPLIT = "split";

  @Override
  public ClosingStock fetched(
      ClosingStock stock, HeldQuote quote, boolean isLatest, boolean isLate) {
    Listing listing = listings.of(stock.symbol());
    if (!isLatest && !isOutdatedOnlyByLaterPrices(stock, quote, listing)) {
      return lacking(stock, Detail.STALE_PRICE.name(), isLate);
    }
    if (!listings.counts(quote)
        && (listing.splitRatio().isEmpty() || listing.reference().cents() == 0)) {
      return lacking(stock, ClosingStock.SPLIT, isLate);
    }
    if (stock.evidence().awaitsFirstTurn()) {
      round.firstFetchAt(quote.timeMillis());
    }
    ClosingStock seen =
        (isBetter(quote, stock) ? taking(stock, quote, listing) : stock)
            .with(stock.evidence().fetched(quote, closeMillis));
    return isLate ? concluded(seen) : seen;
  }

  /** A feed can send prices out of order. Such a quote halts nothing, so a move rules it out. */
  private boolean isOutdatedOnlyByLaterPrices(
      ClosingStock stock, HeldQuote quote, Listing listing) {
    return quote.priceTimeMillis() == stock.evidence().knownMillis()
        && !listing.isMove(quote.priceCents(), settings.rules().getHaltOnMovePercent());
  }

  /** A repeat can amend the price, but not undo what a split has made of it. */
  private boolean isBetter(HeldQuote quote, ClosingStock stock) {
    if (!stock.price().hasPriceCents()) {
      return true;
    }
    long heldMillis = stock.price().getPriceTimeMillis();
    boolean isAmended =
        quote.priceTimeMillis() == heldMillis
            && quote.priceCents() != stock.price().getPriceCents()
            && listings.counts(quote);
    return quote.priceTimeMillis() <= closeMillis
        && (heldMillis > closeMillis || quote.priceTimeMillis() > heldMillis || isAmended);
  }

  private ClosingStock taking(ClosingStock stock, HeldQuote quote, Listing listing) {
    ClosingStock taken = stock.at(Listing.Price.of(quote)).underHaltIn(listings);
    return listings.counts(quote)
        ? taken
        : inNewShares(taken, SplitRatio.parse(listing.splitRatio()), listing.reference().cents());
  }

  private static ClosingStock inNewShares(
      ClosingStock stock, SplitRatio ratio, long expectedCents) {
    ClosingPrice price = stock.price();
    return stock
        .at(
            new Listing.Price(
                ratio.ofNewShare(price.getPriceCents(), expectedCents), price.getPriceTimeMillis()))
        .withDoubt(BEFORE_SPLIT);
  }

  @Override
  public ClosingStock lacking(ClosingStock stock, String problem, boolean isLate) {
    if (!stock.price().hasPriceCents()) {
      return stock.withProblem(problem);
    }
    return isLate ? concluded(stock) : stock;
  }

  @Override
  public ClosingStock concluded(ClosingStock stock) {
    ClosingStock ended = stock.fetching(ClosingStock.Fetch.NO_MORE);
    long priceMillis = stock.price().getPriceTimeMillis();
    if (!stock.haltReason().isEmpty()) {
      return ended;
    }
    if (priceMillis > closeMillis + round.millis()) {
      return ended.withProblem(AFTER_CLOSE);
    }
    if (priceMillis < stock.evidence().filledMillis()) {
      return ended.withProblem(OLDER_THAN_FILL);
    }
    long confirmedMillis =
        Math.max(
            priceMillis, stock.evidence().confirmedMillis(settings.rules().getSourceDelayMillis()));
    return (confirmedMillis < closeMillis - round.millis() ? ended.withDoubt(UNCONFIRMED) : ended)
        .withProblem("")
        .endedAs(ClosingStock.FETCHED);
  }

  @Override
  public ClosingStock resumed(ClosingStock stock) {
    return stock.fetch() == ClosingStock.Fetch.NO_MORE ? concluded(stock) : stock;
  }

  @Override
  public ClosingStock split(
      ClosingStock stock, SplitRatio ratio, long expectedCents, long nowMillis) {
    if (!stock.price().hasPriceCents()) {
      return stock;
    }
    ClosingStock next = inNewShares(stock, ratio, expectedCents);
    // A split ends the halt on a move, also if that has replaced an administrator's.
    if (stock.haltReason().isEmpty()
        || !stock.underHaltIn(listings).haltReason().equals(Halts.MOVE)) {
      return next;
    }
    // The split explains the move, so this price is beyond doubt if it needs no conversion.
    boolean isOfNewShare =
        stock.haltReason().equals(Halts.MOVE) && next.best().equals(stock.best());
    return resumed((isOfNewShare ? stock : next).underHalt(""));
  }

  @Override
  public boolean isSound(ClosingStock stock) {
    return stock.haltReason().isEmpty() && stock.price().getPriceTimeMillis() <= closeMillis;
  }
}
