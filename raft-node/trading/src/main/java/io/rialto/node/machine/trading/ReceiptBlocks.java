package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.ReceiptBlock.Link;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Writes and deletes the rows of {@link ReceiptBlock}. Steady time never decreases along the log,
 * so they are a queue: the first block is the next to expire.
 */
final class ReceiptBlocks {

  /** A scan makes the store write out its gathered rows, so one scan notes many blocks. */
  private static final int NOTED_MAX = 4_096;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Noted(byte[] key, long endMillis) {}

  private final Rows rows;
  private final RowEncoder added = new RowEncoder();

  /** The first blocks. This changes no result, and a scan finds them again after a restart. */
  private final Deque<Noted> oldest = new ArrayDeque<>();

  /** The key from which on blocks are not in {@link #oldest}; null if all are. */
  private byte[] unnotedFrom = {};

  private byte[] newestKey;

  ReceiptBlocks(Rows rows) {
    this.rows = rows;
  }

  /** The link must be of the current command. */
  void append(Link link, long endMillis) {
    byte[] key = ReceiptBlock.key(link.position());
    byte[] before;
    if (Arrays.equals(key, newestKey)) {
      before = rows.get(Table.RECEIPT_BLOCKS, key);
    } else {
      before = ReceiptBlock.begin(endMillis).toBytes();
      newestKey = key;
      if (unnotedFrom == null) {
        note(key, endMillis);
      }
    }
    link.appendTo(added.clear());
    byte[] block = Arrays.copyOf(before, before.length + added.length());
    added.copyTo(block, before.length);
    rows.put(Table.RECEIPT_BLOCKS, key, block);
  }

  /** Changes a receipt that a block has. */
  void replace(LogPosition position, Answer receipt) {
    byte[] key = ReceiptBlock.key(position);
    byte[] stored = rows.get(Table.RECEIPT_BLOCKS, key);
    RowEncoder block = ReceiptBlock.begin(ReceiptBlock.endMillis(stored));
    for (Link link : ReceiptBlock.links(key, stored)) {
      (link.position().equals(position) ? link.with(receipt) : link).appendTo(block);
    }
    rows.put(Table.RECEIPT_BLOCKS, key, block.toBytes());
  }

  /** Must come first in each entry. */
  void readAhead() {
    if (oldest.isEmpty() && unnotedFrom != null) {
      byte[] from = unnotedFrom;
      unnotedFrom = null;
      rows.scan(
          Table.RECEIPT_BLOCKS,
          from,
          null,
          (key, block) -> note(key.clone(), ReceiptBlock.endMillis(block)));
    }
  }

  private boolean note(byte[] key, long endMillis) {
    if (oldest.size() == NOTED_MAX) {
      unnotedFrom = key;
      return false;
    }
    return oldest.add(new Noted(key, endMillis));
  }

  /** {@link Long#MAX_VALUE} if there is no block. */
  long oldestEndMillis() {
    return oldest.isEmpty() ? Long.MAX_VALUE : oldest.element().endMillis();
  }

  /** Deletes the first block, and returns what it held. */
  List<Link> removeOldest() {
    byte[] key = oldest.remove().key();
    List<Link> links = ReceiptBlock.links(key, rows.get(Table.RECEIPT_BLOCKS, key));
    rows.delete(Table.RECEIPT_BLOCKS, key);
    readAhead();
    return links;
  }
}
