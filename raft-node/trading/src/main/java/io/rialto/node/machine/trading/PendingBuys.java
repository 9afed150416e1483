package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.Map;
import java.util.TreeMap;

/** How many pending buys each stock has; in memory only, made out of their rows. */
final class PendingBuys {
  private final Map<String, Integer> byStock = new TreeMap<>();

  PendingBuys(StateReader reader) {
    reader.scan(
        Table.PENDING,
        new byte[0],
        null,
        (key, value) -> {
          RowDecoder decoder = new RowDecoder(key);
          decoder.textToZero();
          count(PendingOrder.decode(decoder, value), 1);
          return true;
        });
  }

  /** With 1 for an order that begins, and -1 for one that ends. */
  void count(PendingOrder order, int more) {
    if (order.side() == Side.BUY) {
      byStock.merge(
          SymbolSpelling.canonical(order.symbol()),
          more,
          (before, change) -> before + change == 0 ? null : before + change);
    }
  }

  boolean has(String symbol) {
    return byStock.containsKey(SymbolSpelling.canonical(symbol));
  }
}
