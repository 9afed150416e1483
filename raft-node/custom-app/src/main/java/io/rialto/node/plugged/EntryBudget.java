package io.rialto.node.plugged;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.machine.chassis.Rows;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How much the commands of one entry may still cost. Without a bound, an entry that is too much for
 * the heap would end every node, at each start again. Before storage format 9 only the bytes of
 * changed rows are bounded, and the rest is measured for the leader. One thread.
 */
final class EntryBudget {

  private final Map<ByteBuffer, Integer> bytesByKey = new HashMap<>();
  private final boolean isLevel2;
  private final boolean boundsAllCosts;
  private long taken;
  private long otherBytes;
  private long rowAccesses;

  EntryBudget(boolean isLevel2, boolean boundsAllCosts) {
    this.isLevel2 = isLevel2;
    this.boundsAllCosts = boundsAllCosts;
  }

  /** Whether further commands are left for a later entry. */
  boolean isFull() {
    if (!boundsAllCosts) {
      return isLevel2 && taken >= RuleLimits.ENTRY_FULL_BYTES;
    }
    return spent().bytes() >= RuleLimits.ENTRY_FULL_BYTES
        || rowAccesses >= RuleLimits.ENTRY_FULL_ROW_ACCESSES;
  }

  /**
   * Whether one command may change these rows. Only at API level 1 before storage format 9 does
   * that depend on the commands before it.
   */
  boolean fits(List<Rows.Row> changed) {
    boolean isShared = !isLevel2 && !boundsAllCosts;
    long counted = isShared ? taken : 0;
    for (Rows.Row row : changed) {
      counted += row.bytes();
      if (isShared) {
        counted -= bytesByKey.getOrDefault(ByteBuffer.wrap(row.key()), 0);
      }
    }
    return counted <= RuleLimits.ENTRY_ROW_BYTES_MAX;
  }

  /** A row that changes again counts once. Returns whether this is its first change. */
  boolean take(Rows.Row row) {
    Integer before = bytesByKey.put(ByteBuffer.wrap(row.key()), row.bytes());
    taken += row.bytes() - (before == null ? 0 : before);
    return before == null;
  }

  /** Counts what a command has cost beside its rows, also if it was rejected. */
  void spend(long bytes, long accesses) {
    otherBytes += bytes;
    rowAccesses += accesses;
  }

  Cost spent() {
    long overhead = (long) bytesByKey.size() * RuleLimits.ROW_OVERHEAD_BYTES;
    return new Cost(taken + overhead + otherBytes, rowAccesses);
  }
}
