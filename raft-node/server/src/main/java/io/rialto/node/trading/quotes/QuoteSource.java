package io.rialto.node.trading.quotes;

import io.rialto.proto.quotes.SignedQuote;
import java.util.concurrent.CompletableFuture;

/** Where a leader gets prices. Thread-safe; no method blocks. */
public interface QuoteSource {

  /** Fails with {@link QuoteUnavailableException} if there is no price by the deadline. */
  CompletableFuture<SignedQuote> fetch(QuoteAsk ask);

  /** A command now waits for a symbol that was requested for a trigger. */
  void hurry(String symbol);

  /** Whether the price source is known to have a limit per day. */
  default boolean hasDailyBudget() {
    return false;
  }
}
