package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * What counts against one user's quotas, and where the user's lists in {@link ReceiptBlock}s begin.
 * The row has the lists only once there is one, so never before storage format 10.
 */
record ReceiptCounts(long clientIds, long openOrders, Head orders, Head transfers) {

  private static final ReceiptCounts NONE = new ReceiptCounts(0, 0, Head.NONE, Head.NONE);

  /**
   * The start of a list.
   *
   * @param newest may have expired
   * @param unindexed how many links are newer than the newest indexed one
   */
  record Head(LogPosition newest, int unindexed) {
    static final Head NONE = new Head(LogPosition.NONE, 0);

    /** A page that begins at any id walks over so many links at most. */
    private static final int LINKS_AN_INDEX_ROW = 64;

    Head after(LogPosition added) {
      return new Head(added, (unindexed + 1) % LINKS_AN_INDEX_ROW);
    }

    private static Head decode(RowDecoder row) {
      return row.isAtEnd() ? NONE : new Head(LogPosition.decode(row), row.byte1());
    }

    private RowEncoder encodeInto(RowEncoder row) {
      return newest.encodeInto(row).byte1(unindexed);
    }
  }

  static ReceiptCounts of(StateReader state, String user) {
    byte[] stored = state.get(Table.CLIENT_IDS, Keys.userStart(user));
    if (stored == null) {
      return NONE;
    }
    RowDecoder row = new RowDecoder(stored);
    return new ReceiptCounts(row.number(), row.number(), Head.decode(row), Head.decode(row));
  }

  static void add(Rows rows, String user, int clientIds, int openOrders) {
    ReceiptCounts before = of(rows, user);
    new ReceiptCounts(
            before.clientIds + clientIds,
            before.openOrders + openOrders,
            before.orders,
            before.transfers)
        .store(rows, user);
  }

  Head headOf(ReceiptFolder folder) {
    return folder.holdsOrders() ? orders : transfers;
  }

  /** With one more client id, whose receipt is this head of the folder's list. */
  ReceiptCounts linked(ReceiptFolder folder, Head head) {
    return folder.holdsOrders()
        ? new ReceiptCounts(clientIds + 1, openOrders, head, transfers)
        : new ReceiptCounts(clientIds + 1, openOrders, orders, head);
  }

  void store(Rows rows, String user) {
    if (clientIds == 0) {
      rows.delete(Table.CLIENT_IDS, Keys.userStart(user));
      return;
    }
    RowEncoder row = new RowEncoder().number(clientIds).number(openOrders);
    if (!orders.equals(Head.NONE) || !transfers.equals(Head.NONE)) {
      transfers.encodeInto(orders.encodeInto(row));
    }
    rows.put(Table.CLIENT_IDS, Keys.userStart(user), row.toBytes());
  }
}
