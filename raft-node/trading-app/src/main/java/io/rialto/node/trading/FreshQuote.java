package io.rialto.node.trading;

import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.quotes.SignedQuote;

/**
 * A quote that is to go into the next entry.
 *
 * @param asker the unnumbered command for which the legacy source was asked, whose number the audit
 *     log then gives to the quote; null if there is none
 * @param isScheduled whether the schedule has fetched it
 */
record FreshQuote(SignedQuote quote, Waiting asker, boolean isScheduled) {

  /** The answer to a lookup, for which the command may be null. */
  static FreshQuote lookedUp(SignedQuote quote, QuoteAsk ask, Waiting command) {
    boolean isForCommand =
        command != null
            && command.command().getNumber() == 0
            && !quote.getCached()
            && quote.getUser().equals(ask.user());
    return new FreshQuote(quote, isForCommand ? command : null, false);
  }

  void addTo(EntryBuilder entry) {
    LoggedQuote logged = logged(quote);
    LogEntry.Builder input = entry.input(logged.getSerializedSize());
    int index = input.getQuotesCount();
    input.addQuotes(logged);
    if (asker != null) {
      entry.onPlace(asker, place -> input.getQuotesBuilder(index).setForOperation(place));
    }
  }

  private static LoggedQuote logged(SignedQuote quote) {
    return LoggedQuote.newBuilder()
        .setSymbol(quote.getSymbol())
        .setPriceCents(quote.getPriceCents())
        .setUser(quote.getUser())
        .setNumber(quote.getNumber())
        .setTimeMillis(quote.getTimeMillis())
        .setQuoteServerTimeMillis(quote.getQuoteServerTimeMillis())
        .setCryptokey(quote.getCryptokey())
        .setProxyName(quote.getProxyName())
        .setKeyId(quote.getKeyId())
        .setSignature(quote.getSignature())
        .build();
  }
}
