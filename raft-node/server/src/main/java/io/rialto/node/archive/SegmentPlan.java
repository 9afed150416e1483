package io.rialto.node.archive;

import io.rialto.node.machine.chassis.AccessEvent;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditIndex;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.Optional;

/**
 * Where the segment after the watermark ends: once it is large enough or covers the policy's
 * period, at the end of that stretch of the audit index.
 *
 * @param lastMillis log time of its last event
 */
record SegmentPlan(long firstIndex, long lastIndex, long lastMillis) {
  private static final List<Table> TABLES = List.of(Table.AUDIT, Table.ACCESS_LOG);

  /** Empty until a closed stretch has an event that is old enough. */
  static Optional<SegmentPlan> next(StateReader rows, ArchiveState state, long bytesMin) {
    long first = state.watermark() + 1;
    long closed = AuditIndex.indexedUpTo(rows);
    LogClock clock = LogClock.in(rows);
    long[] oldest = {Long.MAX_VALUE};
    for (Table table : TABLES) {
      scan(
          rows,
          table,
          first,
          closed,
          (index, row) -> {
            oldest[0] = Math.min(oldest[0], millis(clock, table, index, row));
            return false;
          });
    }
    if (oldest[0] > AppliedMark.read(rows).logTimeMillis() - state.afterMillis()) {
      return Optional.empty();
    }
    long bound = closed;
    for (Table table : TABLES) {
      bound = bound(rows, table, first, bound, oldest[0] + state.periodMillis(), bytesMin);
    }
    long last = endOfStretch(rows, first, bound);
    long[] newest = {0};
    for (Table table : TABLES) {
      scan(
          rows,
          table,
          first,
          last,
          (index, row) -> {
            newest[0] = Math.max(newest[0], millis(clock, table, index, row));
            return true;
          });
    }
    return Optional.of(new SegmentPlan(first, last, newest[0]));
  }

  /** The log index before a table's first row that is too late, or comes after enough bytes. */
  private static long bound(
      StateReader rows, Table table, long first, long last, long endMillis, long bytesMin) {
    LogClock clock = LogClock.in(rows);
    long[] bound = {last};
    long[] bytes = {0};
    scan(
        rows,
        table,
        first,
        last,
        (index, row) -> {
          boolean fits = bytes[0] < bytesMin && millis(clock, table, index, row) < endMillis;
          bytes[0] += row.length;
          bound[0] = fits ? bound[0] : index - 1;
          return fits;
        });
    return bound[0];
  }

  /** The bound itself if it lies between two stretches. */
  private static long endOfStretch(StateReader rows, long first, long bound) {
    long[] latest = {0};
    scan(
        rows,
        Table.AUDIT,
        first,
        bound,
        (index, row) -> {
          latest[0] = index;
          return true;
        });
    if (latest[0] == 0) {
      return bound;
    }
    return AuditBlock.open(rows.get(Table.AUDIT, Keys.audit(latest[0]))).users().stream()
        .filter(user -> !user.isEmpty())
        .findFirst()
        .map(user -> Math.max(bound, AuditIndex.endOfStretch(rows, latest[0], user)))
        .orElse(bound);
  }

  private static long millis(LogClock clock, Table table, long index, byte[] row) {
    return clock.corrected(
        index, table == Table.AUDIT ? AuditBlock.logTimeOf(row) : AccessEvent.logTimeOf(row));
  }

  private static void scan(
      StateReader rows, Table table, long first, long last, SegmentReader.RowVisitor visitor) {
    if (first <= last) {
      rows.scan(
          table,
          Keys.audit(first),
          Keys.audit(last + 1),
          (key, row) -> visitor.visit(new RowDecoder(key).fixed8(), row));
    }
  }
}
