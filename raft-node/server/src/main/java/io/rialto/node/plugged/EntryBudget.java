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
  private final boolean isLevel2;
  private long taken;

  EntryBudget(boolean isLevel2) {
    this.isLevel2 = isLevel2;
  }

  /**
   * At API level 2 a command's result does not depend on the others in its entry: it is sent back
   * instead.
   */
  boolean isFull() {
    return isLevel2 && taken >= RuleLimits.ENTRY_FULL_BYTES;
  }

  /** Takes room for all of these or for none; a row that changes again counts once. */
  boolean take(List<Rows.Row> changed) {
    long more = 0;
    for (Rows.Row row : changed) {
      more += bytes(row) - bytesByKey.getOrDefault(ByteBuffer.wrap(row.key()), 0);
    }
    long counted = isLevel2 ? changed.stream().mapToLong(EntryBudget::bytes).sum() : taken + more;
    if (counted > RuleLimits.ENTRY_ROW_BYTES_MAX) {
      return false;
    }
    taken += more;
    changed.forEach(row -> bytesByKey.put(ByteBuffer.wrap(row.key()), bytes(row)));
    return true;
  }

  private static int bytes(Rows.Row row) {
    return row.key().length + (row.value() == null ? 0 : row.value().length);
  }
}
