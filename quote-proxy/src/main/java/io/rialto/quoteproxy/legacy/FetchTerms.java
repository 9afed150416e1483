package io.rialto.quoteproxy.legacy;

import io.rialto.proto.quotes.QuotePurpose;

/** What a price is for, as in quotes.proto's QuoteRequest. The source is not told. */
public record FetchTerms(
    QuotePurpose purpose,
    boolean isNextPrice,
    long ordersPerMinute,
    boolean hasClosings,
    long closingPerMinute) {
  public static final FetchTerms DEFAULT =
      new FetchTerms(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED, false, 0, false, 0);

  public boolean isScheduled() {
    return purpose == QuotePurpose.SCHEDULE;
  }

  public boolean isValuation() {
    return purpose == QuotePurpose.VALUATION;
  }
}
