package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * One row of {@link Table#RECEIPT_BLOCKS}: the receipts of neighbouring commands of one entry. It
 * holds the steady time of that entry, and then each receipt's place and its {@link Link}.
 */
final class ReceiptBlock {

  /** A block covers so many places. A lookup reads all of it, so it should stay near 2 KB. */
  private static final int PLACES = 16;

  /**
   * A receipt in the list of its user's orders or transfers.
   *
   * @param older the next one in that list, which may have expired; {@link LogPosition#NONE} at
   *     first
   * @param isIndexed whether it has a row in {@link Table#RECEIPT_INDEX}
   */
  record Link(
      LogPosition position,
      String user,
      int kind,
      LogPosition older,
      boolean isIndexed,
      Answer receipt) {

    void appendTo(RowEncoder block) {
      RowEncoder link =
          older.encodeInto(new RowEncoder().text(user).byte1(kind)).byte1(isIndexed ? 1 : 0);
      block.number(position.place()).block(ReceiptFolder.encodeInto(link, receipt));
    }

    private static Link decode(LogPosition position, RowDecoder link) {
      return new Link(
          position,
          link.text(),
          link.byte1(),
          LogPosition.decode(link),
          link.byte1() == 1,
          ReceiptFolder.decode(link));
    }

    Link with(Answer changed) {
      return new Link(position, user, kind, older, isIndexed, changed);
    }
  }

  private ReceiptBlock() {}

  static byte[] key(LogPosition position) {
    return new RowEncoder().fixed8(position.index()).fixed4(position.place() / PLACES).toBytes();
  }

  static RowEncoder begin(long endMillis) {
    return new RowEncoder().fixed8(endMillis);
  }

  static long endMillis(byte[] block) {
    return new RowDecoder(block).fixed8();
  }

  /** Null if no block has a receipt of this command. */
  static Link find(StateReader state, LogPosition position) {
    byte[] block = state.get(Table.RECEIPT_BLOCKS, key(position));
    if (block == null) {
      return null;
    }
    for (RowDecoder links = new RowDecoder(block, Long.BYTES); !links.isAtEnd(); ) {
      long place = links.number();
      int start = links.skipBlock();
      if (place == position.place()) {
        return Link.decode(position, new RowDecoder(block, start));
      }
    }
    return null;
  }

  static List<Link> links(byte[] key, byte[] block) {
    long index = new RowDecoder(key).fixed8();
    List<Link> all = new ArrayList<>(PLACES);
    for (RowDecoder links = new RowDecoder(block, Long.BYTES); !links.isAtEnd(); ) {
      LogPosition position = new LogPosition(index, (int) links.number());
      all.add(Link.decode(position, new RowDecoder(block, links.skipBlock())));
    }
    return all;
  }
}
