package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import java.util.List;

/** A quote in force, with the time from which its 60 seconds count. */
public record AcceptedQuote(String symbol, long priceCents, long timeMillis) implements Fact {

  /** Those that an entry has brought. */
  public static List<AcceptedQuote> in(EntryResult result) {
    return result.acceptedFacts().isEmpty()
        ? List.of()
        : result.acceptedFacts().stream().map(AcceptedQuote.class::cast).toList();
  }
}
