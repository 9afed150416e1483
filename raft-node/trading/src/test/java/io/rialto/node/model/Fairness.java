package io.rialto.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asserts on the audit events alone, without the model, that no order fills at a price that its
 * owner could know.
 */
final class Fairness {
  /** A quote under the rules of its entry. */
  private record Seen(AuditEvent.QuoteServer quote, Rules rules, boolean wasHalted) {}

  private final Map<String, Seen> latest = new HashMap<>();
  private final Set<String> halted = new HashSet<>();
  private final Map<String, Seen> knownWhenPlaced = new HashMap<>();

  /** Takes an entry's events, and the rules as they were before its commands. */
  void see(List<AuditEvent> events, Rules rules) {
    String quoted = null;
    for (AuditEvent event : events) {
      if (event instanceof AuditEvent.QuoteServer quote) {
        quoted = quote.symbol();
        latest.put(
            quoted, new Seen(quote, rules, halted.contains(SymbolSpelling.canonical(quoted))));
      } else if (event instanceof AuditEvent.HaltChange change && change.isResume()) {
        halted.remove(change.halt().getSymbol());
      } else if (event instanceof AuditEvent.HaltChange change) {
        halted.add(change.halt().getSymbol());
        if (change.halt().getReason().equals("move")) {
          latest.put(quoted, new Seen(latest.get(quoted).quote, rules, true));
        }
      } else if (event instanceof AuditEvent.OrderChange change) {
        seeOrder(change.order());
      }
    }
  }

  private void seeOrder(Order order) {
    Seen seen = latest.get(order.getSymbol());
    if (order.getStatus().equals("open") && order.getCancelRequestedMillis() == 0) {
      knownWhenPlaced.put(order.getId(), seen);
    }
    if (!order.getStatus().equals("filled")) {
      return;
    }
    assertThat(order.getFillPriceCents()).isEqualTo(seen.quote.priceCents());
    if (seen.equals(knownWhenPlaced.get(order.getId()))) {
      assertThat(order.getNextPrice()).as("filled at a known price: %s", order).isFalse();
      return;
    }
    assertThat(seen.wasHalted).as("filled in a halt: %s", order).isFalse();
    if (order.getNextPrice() || seen.rules.getFills().equals("next-price")) {
      assertThat(order.getFillPriceTimeMillis())
          .as("%s at %s", order, seen.quote)
          .isGreaterThan(order.getCreatedMillis())
          .isLessThanOrEqualTo(seen.quote.timestampMillis())
          .isBetween(seen.quote.quoteServerTimeMillis() - 5_000, seen.quote.quoteServerTimeMillis())
          .isLessThanOrEqualTo(orNever(order.getCancelRequestedMillis()))
          .isLessThanOrEqualTo(orNever(order.getExpiresMillis()));
    }
  }

  private static long orNever(long millis) {
    return millis == 0 ? Long.MAX_VALUE : millis;
  }
}
