package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;

/** Reads the catalog of archived segments out of a consistent view; stateless, any thread. */
public final class Segments {

  private Segments() {}

  /** The last log indexes of the segments that overlap a range, ascending. */
  public static List<Long> ends(StateReader reader, long fromIndex, long upToIndex) {
    List<Long> ends = new ArrayList<>();
    if (fromIndex <= upToIndex) {
      reader.scan(
          Table.SEGMENTS,
          Keys.audit(fromIndex),
          null,
          (key, row) -> {
            long end = new RowDecoder(key).fixed8();
            return ends.add(end) && end < upToIndex;
          });
    }
    return ends;
  }

  /** The first segments that end at or after a log index. */
  public static List<Segment> from(StateReader reader, long index, int countMax) {
    List<Segment> segments = new ArrayList<>();
    reader.scan(
        Table.SEGMENTS,
        Keys.audit(index),
        null,
        (key, row) ->
            segments.add(Segment.decode(new RowDecoder(row))) && segments.size() < countMax);
    return segments;
  }

  public static Segment endingAt(StateReader reader, long lastIndex) {
    return Segment.decode(new RowDecoder(reader.get(Table.SEGMENTS, Keys.audit(lastIndex))));
  }

  /** The rows without those up to the watermark, which replicas delete at different times. */
  public static StateReader withoutArchived(StateReader reader) {
    ArchiveState state = ArchiveState.in(reader);
    return new StateReader() {
      @Override
      public byte[] get(Table table, byte[] key) {
        return isArchived(table, key, state) ? null : reader.get(table, key);
      }

      @Override
      public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        reader.scan(
            table,
            from,
            to,
            (key, row) -> isArchived(table, key, state) || visitor.visit(key, row));
      }
    };
  }

  private static boolean isArchived(Table table, byte[] key, ArchiveState state) {
    if (table == Table.AUDIT_BY_USER) {
      return state.deletedUpTo() > 0;
    }
    boolean endsInIndex =
        table == Table.AUDIT || table == Table.ACCESS_LOG || table == Table.AUDIT_INDEX;
    return endsInIndex
        && new RowDecoder(key, key.length - Long.BYTES).fixed8() <= state.watermark();
  }
}
