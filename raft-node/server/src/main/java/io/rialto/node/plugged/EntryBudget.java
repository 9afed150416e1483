package io.rialto.node.plugged;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Rows;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How much the commands of one entry may still change. Without a bound, an entry that is too much
 * for the heap would end every node, at each start again. One thread.
 */
final class EntryBudget {

  private final Map<ByteBuffer, Integer> bytesByKey = new HashMap<>();
  private long left = RuleLimits.ENTRY_ROW_BYTES_MAX;

  /** Takes room for all of these or for none; a row that changes again counts once. */
  boolean take(List<Rows.Row> changed) {
    long more = 0;
    for (Rows.Row row : changed) {
      more += bytes(row) - bytesByKey.getOrDefault(ByteBuffer.wrap(row.key()), 0);
    }
    if (more > left) {
      return false;
    }
    left -= more;
    changed.forEach(row -> bytesByKey.put(ByteBuffer.wrap(row.key()), bytes(row)));
    return true;
  }

  private static int bytes(Rows.Row row) {
    return row.key().length + (row.value() == null ? 0 : row.value().length);
  }
}
