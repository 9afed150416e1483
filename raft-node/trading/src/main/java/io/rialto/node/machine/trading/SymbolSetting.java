package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.SymbolRules;

/**
 * Whether the cluster accepts exchange symbols, or only the course's three letters. The leader
 * checks symbols before the log; the state machine keeps the setting, and the bounds that come with
 * it. There is no way back, because accounts may hold long symbols.
 */
public final class SymbolSetting {
  /** From this entry on, the cluster accepts exchange symbols. Since storage format 6. */
  public record SwitchToExchange() implements Fact {}

  private static final byte EXCHANGE = 1;

  private final Rows rows;
  private boolean isExchange;

  SymbolSetting(Rows rows) {
    this.rows = rows;
    isExchange = rows.get(Table.META, Keys.SYMBOLS) != null;
  }

  static SymbolRules in(StateReader state) {
    return rules(state.get(Table.META, Keys.SYMBOLS) != null);
  }

  static SymbolRules rules(boolean isExchange) {
    return isExchange ? SymbolRules.EXCHANGE : SymbolRules.COURSE;
  }

  boolean isExchange() {
    return isExchange;
  }

  void switchToExchange() {
    if (!rows.has(Feature.EXCHANGE_SYMBOLS)) {
      throw new IllegalStateException("exchange symbols need storage format 6");
    }
    if (!isExchange) {
      isExchange = true;
      rows.put(Table.META, Keys.SYMBOLS, new byte[] {EXCHANGE});
    }
  }
}
