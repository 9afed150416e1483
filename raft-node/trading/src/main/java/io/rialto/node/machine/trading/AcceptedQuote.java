package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import java.util.List;

/**
 * A quote in force, with the time from which its 60 seconds count. From storage format 8 on, its
 * symbol is canonical, and it may be an outdated one: asking the source again at once would not
 * help.
 */
public record AcceptedQuote(String symbol, long priceCents, long timeMillis) implements Fact {

  /** Those that an entry has brought. */
  public static List<AcceptedQuote> in(EntryResult result) {
    return result.acceptedFacts().isEmpty()
        ? List.of()
        : result.acceptedFacts().stream().map(AcceptedQuote.class::cast).toList();
  }
}
