package io.rialto.node.trading.quotes;

import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.QuoteRequest;
import java.util.OptionalInt;

/**
 * A wish for a price.
 *
 * @param symbol in upper case
 * @param user for whom the legacy source is asked
 * @param number the transaction that needs it, 0 if unnumbered
 * @param logTimeMillis log time now, as the leader knows it
 * @param forTrigger whether it is for an armed trigger and no command waits for it
 * @param purpose this and the next three as in quotes.proto's QuoteRequest
 */
public record QuoteAsk(
    String symbol,
    String user,
    long number,
    long logTimeMillis,
    boolean forTrigger,
    QuotePurpose purpose,
    boolean isNextPrice,
    int ordersPerMinute,
    OptionalInt closingPerMinute) {

  /** For a command or a trigger under the default rules. */
  public QuoteAsk(String symbol, String user, long number, long logTimeMillis, boolean forTrigger) {
    this(
        symbol,
        user,
        number,
        logTimeMillis,
        forTrigger,
        QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED,
        false,
        0,
        OptionalInt.empty());
  }

  public boolean isScheduled() {
    return purpose == QuotePurpose.SCHEDULE;
  }

  public boolean isValuation() {
    return purpose == QuotePurpose.VALUATION;
  }

  /** Asks with the same key may share a request. */
  String key() {
    return isScheduled() ? "scheduled " + symbol : symbol;
  }

  QuoteRequest request(boolean givesWay) {
    QuoteRequest.Builder request = QuoteRequest.newBuilder();
    closingPerMinute.ifPresent(request::setClosingPerMinute);
    return request
        .setSymbol(symbol)
        .setUser(user)
        .setNumber(number)
        .setForTrigger(givesWay)
        .setNotOlderThanMillis(notOlderThanMillis())
        .setPurpose(purpose)
        .setNextPrice(isNextPrice)
        .setOrdersPerMinute(ordersPerMinute)
        .build();
  }

  /** A quote from before this is of no use. */
  public long notOlderThanMillis() {
    return Math.max(0, logTimeMillis - QuoteLimits.QUOTE_AGE_MILLIS_MAX);
  }
}
