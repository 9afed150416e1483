package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/** What counts against one user's quotas. */
record ReceiptCounts(long clientIds, long openOrders) {
  static ReceiptCounts of(StateReader state, String user) {
    byte[] stored = state.get(Table.CLIENT_IDS, Keys.userStart(user));
    if (stored == null) {
      return new ReceiptCounts(0, 0);
    }
    RowDecoder row = new RowDecoder(stored);
    return new ReceiptCounts(row.number(), row.number());
  }

  static void add(Rows rows, String user, int clientIds, int openOrders) {
    ReceiptCounts before = of(rows, user);
    if (before.clientIds + clientIds == 0) {
      rows.delete(Table.CLIENT_IDS, Keys.userStart(user));
    } else {
      RowEncoder row =
          new RowEncoder()
              .number(before.clientIds + clientIds)
              .number(before.openOrders + openOrders);
      rows.put(Table.CLIENT_IDS, Keys.userStart(user), row.toBytes());
    }
  }
}
