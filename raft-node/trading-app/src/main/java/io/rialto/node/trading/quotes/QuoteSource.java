package io.rialto.node.trading.quotes;

import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.SignedQuote;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Where a leader gets prices. Thread-safe; no method blocks. */
public interface QuoteSource {

  /** Fails with {@link QuoteUnavailableException} if there is no price by the deadline. */
  CompletableFuture<SignedQuote> fetch(QuoteAsk ask);

  /** A command now waits for a symbol that was requested for a trigger. */
  void hurry(String symbol);

  /** Why the price for a command has not come yet, as a clause for the command's sender. */
  default String whyLate(String symbol) {
    return "the price source has not answered yet";
  }

  /** The price source's limits, if it has any; empty until a proxy has been asked for them. */
  default Optional<HttpSourceStatus> budget() {
    return Optional.of(HttpSourceStatus.getDefaultInstance());
  }

  /** A term begins. Only leaders follow the budget, so what is known of it may be hours old. */
  default void forgetBudget() {}
}
