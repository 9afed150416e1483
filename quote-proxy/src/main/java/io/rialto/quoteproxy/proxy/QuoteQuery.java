package io.rialto.quoteproxy.proxy;

import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.quoteproxy.legacy.FetchTerms;
import io.rialto.quoteproxy.legacy.LegacyRequest;
import java.util.Locale;
import java.util.Optional;

/**
 * A question that has been checked.
 *
 * @param number the asking command's transaction number, 0 for none
 * @param notOlderThanMillis what the caller's log time makes of sixty seconds; 0 for no bound
 * @param forTrigger whether no command waits for it
 */
record QuoteQuery(LegacyRequest request, long number, long notOlderThanMillis, boolean forTrigger) {

  /** For a command. */
  QuoteQuery(LegacyRequest request, long number, long notOlderThanMillis) {
    this(request, number, notOlderThanMillis, false);
  }

  /**
   * The query in a request.
   *
   * @throws IllegalArgumentException whose message says what is wrong, for the caller
   */
  static QuoteQuery of(QuoteRequest request) {
    String symbol = request.getSymbol();
    if (!SymbolRules.EXCHANGE.accepts(symbol) || !symbol.equals(symbol.toUpperCase(Locale.ROOT))) {
      throw new IllegalArgumentException("the symbol is not an exchange symbol in upper case");
    }
    Optional<String> userFault = CommandShape.checkUser(request.getUser());
    if (userFault.isPresent()) {
      throw new IllegalArgumentException(userFault.get());
    }
    if (request.getNotOlderThanMillis() < 0) {
      throw new IllegalArgumentException("not_older_than_millis is negative");
    }
    return new QuoteQuery(
        new LegacyRequest(
            request.getSymbol(),
            request.getUser(),
            new FetchTerms(
                request.getPurpose(),
                request.getNextPrice(),
                Integer.toUnsignedLong(request.getOrdersPerMinute()),
                request.hasClosingPerMinute(),
                Integer.toUnsignedLong(request.getClosingPerMinute()))),
        request.getNumber(),
        request.getNotOlderThanMillis(),
        request.getForTrigger());
  }

  FetchTerms terms() {
    return request.terms();
  }

  /** The schedule goes first, and under latest-price so do commands. */
  boolean givesWay() {
    return !terms().isScheduled() && (terms().isNextPrice() || forTrigger);
  }

  /** The node paces these by the price interval, which can be shorter than the cache's minute. */
  boolean skipsCache() {
    return terms().isScheduled() || terms().isNextPrice();
  }

  String symbol() {
    return request.symbol();
  }
}
