package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.GetQuoteRequest;
import io.rialto.proto.calls.QuoteReply;
import io.rialto.proto.shape.SymbolRules;
import java.util.Locale;
import java.util.Optional;

/** Shows a symbol's latest replicated price. */
final class GetQuote implements CallRule.OfQuery<GetQuoteRequest> {

  @Override
  public Class<GetQuoteRequest> requestType() {
    return GetQuoteRequest.class;
  }

  @Override
  public Optional<String> fault(GetQuoteRequest request) {
    return SymbolRules.EXCHANGE.check(request.getSymbol());
  }

  @Override
  public Answer answer(GetQuoteRequest request, QueryContext context) {
    String symbol = request.getSymbol().toUpperCase(Locale.ROOT);
    HeldQuote quote = QuoteBoard.newest(context.state(), symbol);
    Listings listings = new Listings(context.state());
    if (quote == null || !listings.counts(quote)) {
      return CallReply.rejected(
          "NO_QUOTE",
          "the cluster has no price of " + symbol + "; a QUOTE or an order fetches one");
    }

    return CallReply.done(
        QuoteReply.newBuilder()
            .setSymbol(symbol)
            .setPriceCents(quote.priceCents())
            .setSource(quote.source())
            .setUnusableReason(unusableReason(quote, listings))
            .setQuoteTimeMillis(quote.timeMillis())
            .setSourceTimeMillis(quote.sourceTimeMillis())
            .setValidUntilMillis(quote.timeMillis() + MachineLimits.QUOTE_LIFE_MILLIS)
            .build());
  }

  private static String unusableReason(HeldQuote quote, Listings listings) {
    if (listings.halt(quote.symbol()).isPresent()) {
      return Restrictions.SYMBOL_HALTED;
    }
    QuoteNotes notes = QuoteRow.find(listings.state(), quote.symbol()).orElseThrow().notes();
    if (notes.isDropped()) {
      return notes.refusal().name();
    }
    if (!Settings.isNextPrice(Settings.in(listings.state()))
        || listings.of(quote.symbol()).seeing(quote).datedMillis() != 0) {
      return "";
    }
    return quote.hasTimeOfDay() ? "SOURCE_TIME_AHEAD" : HeldQuote.NO_SOURCE_TIME;
  }
}
