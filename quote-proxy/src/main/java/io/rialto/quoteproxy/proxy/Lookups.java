package io.rialto.quoteproxy.proxy;

/**
 * Three lookups that share no cached quote, failure or request in flight. So no trader's request
 * can move a scheduled fetch, and a price that was exempt from the age limit is never served where
 * it would fill an order.
 */
record Lookups(QuoteLookup latestPrice, QuoteLookup nextPrice, QuoteLookup scheduled) {
  QuoteLookup of(QuoteQuery query) {
    if (query.terms().isScheduled()) {
      return scheduled;
    }
    return query.terms().isNextPrice() ? nextPrice : latestPrice;
  }
}
