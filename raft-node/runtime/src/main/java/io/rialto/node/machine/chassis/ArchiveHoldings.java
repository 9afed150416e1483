package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * What the current store is known to hold and to lack. One row, since storage format 7.
 *
 * @param missing whole segments that a node could neither read nor repair
 * @param declaredLost whole segments whose loss an administrator has accepted; not among the
 *     missing
 */
public record ArchiveHoldings(Move move, LogRanges missing, LogRanges declaredLost) {

  /**
   * How far the objects of earlier stores have been copied to the current one.
   *
   * @param number counts changes of the store, so that a late note about another move is ignored
   * @param aliases once it is finished, a bit for each earlier store that is, or contains, the
   *     current one
   */
  public record Move(long number, long upToIndex, long aliases) {
    public static final long FINISHED = Long.MAX_VALUE;

    public boolean isFinished() {
      return upToIndex == FINISHED;
    }
  }

  static ArchiveHoldings in(StateReader reader) {
    byte[] bytes = reader.get(Table.META, Keys.ARCHIVE_HOLDINGS);
    if (bytes == null) {
      return new ArchiveHoldings(new Move(0, 0, 0), LogRanges.NONE, LogRanges.NONE);
    }
    RowDecoder row = new RowDecoder(bytes);
    Move move = new Move(row.number(), row.fixed8(), row.fixed8());
    return new ArchiveHoldings(move, LogRanges.decode(row), LogRanges.decode(row));
  }

  byte[] encode() {
    RowEncoder row =
        new RowEncoder().number(move.number).fixed8(move.upToIndex).fixed8(move.aliases);
    missing.encodeInto(row);
    declaredLost.encodeInto(row);
    return row.toBytes();
  }

  ArchiveHoldings with(Move next) {
    return new ArchiveHoldings(next, missing, declaredLost);
  }

  ArchiveHoldings holding(LogRanges found) {
    return new ArchiveHoldings(move, missing.minus(found), declaredLost.minus(found));
  }

  ArchiveHoldings lacking(LogRanges gone) {
    return new ArchiveHoldings(move, missing.plus(gone.minus(declaredLost)), declaredLost);
  }

  ArchiveHoldings declaring(LogRanges lost) {
    LogRanges left = missing.minus(lost);
    return new ArchiveHoldings(move, left, declaredLost.plus(missing.minus(left)));
  }
}
