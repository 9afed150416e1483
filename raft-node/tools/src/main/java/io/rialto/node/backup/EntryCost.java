package io.rialto.node.backup;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.Table;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/**
 * How long entries took, and how much of a custom state machine's own rows they wrote or deleted.
 *
 * @param bytes of keys and new values
 */
record EntryCost(long nanos, long rows, long bytes) {
  static final EntryCost NONE = new EntryCost(0, 0, 0);

  static EntryCost of(Changes changes, long nanos) {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    changes.forEach(
        (table, key, value) -> {
          if (table == Table.PLUGGED) {
            sizes.accept(key.length + (value == null ? 0 : value.length));
          }
        });
    return new EntryCost(nanos, sizes.getCount(), sizes.getSum());
  }

  EntryCost plus(EntryCost other) {
    return new EntryCost(nanos + other.nanos, rows + other.rows, bytes + other.bytes);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,d %s and %,d bytes changed in %,d ms",
        rows,
        rows == 1 ? "row" : "rows",
        bytes,
        nanos / 1_000_000);
  }
}
