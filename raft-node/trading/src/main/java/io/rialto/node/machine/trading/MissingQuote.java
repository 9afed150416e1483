package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Fact;

/**
 * The price source's final answer that it has no price for a symbol. It holds for the commands of
 * its own entry. Since storage format 6; from format 8 on it is also kept with the stock's latest
 * quote.
 */
public record MissingQuote(String symbol, Detail reason) implements Fact {
  /** Refuses a detail that is no such reason. */
  public MissingQuote {
    if (!reason.explainsMissingQuote()) {
      throw new IllegalStateException(reason + " does not explain a missing quote");
    }
  }
}
