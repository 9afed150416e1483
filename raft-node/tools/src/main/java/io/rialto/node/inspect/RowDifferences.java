package io.rialto.node.inspect;

import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The rows in which two states differ. Keeps only the first ones in memory, and counts all. */
final class RowDifferences {
  /** How many differing rows {@code inspect --diff} names; it counts all. */
  public static final int DIFF_ROWS_SHOWN_MAX = 100;

  /** The state machine's own tables come first: they say most. */
  private static final List<Table> FIRST = List.of(Table.PLUGGED, Table.ACCOUNTS, Table.HOLDINGS);

  private final StateReader a;
  private final StateReader b;
  private final Map<Table, Long> counts = new EnumMap<>(Table.class);
  private final List<String> shown = new ArrayList<>();
  private OptionalLong firstAudited = OptionalLong.empty();

  RowDifferences(StateReader a, StateReader b) {
    this.a = Segments.withoutArchived(a);
    this.b = Segments.withoutArchived(b);
    FIRST.forEach(this::compare);
    Arrays.stream(Table.values()).filter(table -> !FIRST.contains(table)).forEach(this::compare);
  }

  private void compare(Table table) {
    a.scan(
        table,
        new byte[0],
        null,
        (key, value) -> {
          // That row holds the hash, which is compared by itself.
          boolean isMark = table == Table.META && Arrays.equals(key, Keys.APPLIED);
          if (!isMark && !Arrays.equals(value, b.get(table, key))) {
            add(table, key);
          }
          return true;
        });
    b.scan(
        table,
        new byte[0],
        null,
        (key, value) -> {
          if (a.get(table, key) == null) {
            add(table, key);
          }
          return true;
        });
  }

  private void add(Table table, byte[] key) {
    counts.merge(table, 1L, Long::sum);
    if (table == Table.AUDIT) {
      long index = ByteBuffer.wrap(key).getLong();
      firstAudited = OptionalLong.of(Math.min(index, firstAudited.orElse(index)));
    }
    if (shown.size() < DIFF_ROWS_SHOWN_MAX) {
      shown.add(
          table
              + " "
              + RowText.key(table, key)
              + "  A: "
              + RowText.value(a, table, key)
              + "  B: "
              + RowText.value(b, table, key));
    }
  }

  long count() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  Map<Table, Long> countByTable() {
    return counts;
  }

  List<String> shown() {
    return shown;
  }

  /** The first entry whose audit events differ. Only that entry writes them, so it differed. */
  OptionalLong firstAudited() {
    return firstAudited;
  }
}
