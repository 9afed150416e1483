package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.AuditIndex;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.store.RowRange;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreView;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes one store's rows up to the archive's watermark. The watermark is read from the same
 * store, so a snapshot that replaces the state cannot make it a wrong one.
 */
final class ArchivedRows {
  private final StateStore store;
  private long deletedUpTo;
  private long indexCompactedAt;

  ArchivedRows(StateStore store) {
    this.store = store;
  }

  void delete(long upToIndex) {
    long watermark;
    long applied;
    boolean isRetention;
    try (StoreView view = store.briefView()) {
      watermark = Math.min(upToIndex, ArchiveState.in(view).watermark());
      isRetention = ArchiveState.in(view).deletedUpTo() > 0;
      applied = AppliedMark.read(view).index();
    }
    if (watermark <= deletedUpTo) {
      return;
    }
    List<RowRange> events =
        new ArrayList<>(
            List.of(
                new RowRange(Table.AUDIT, Keys.audit(0), Keys.audit(watermark + 1)),
                new RowRange(Table.ACCESS_LOG, Keys.audit(0), Keys.audit(watermark + 1))));
    if (isRetention && deletedUpTo == 0) {
      // The index of the first formats is older than any retention period. No name has this byte.
      events.add(new RowRange(Table.AUDIT_BY_USER, new byte[0], new byte[] {(byte) 0xff}));
    }
    List<RowRange> all = new ArrayList<>(events);
    for (int bucket = 0; bucket < AuditIndex.BUCKETS; bucket++) {
      all.add(
          new RowRange(
              Table.AUDIT_INDEX,
              Keys.auditIndex(bucket, 0),
              Keys.auditIndex(bucket, watermark + 1)));
    }
    store.delete(all);
    events.forEach(store::compact);
    // The index's deleted rows lie in all of its files: it is rewritten once half of it is gone.
    if (watermark - indexCompactedAt >= applied - watermark) {
      store.compact(
          new RowRange(
              Table.AUDIT_INDEX, Keys.auditIndex(0, 0), Keys.auditIndex(AuditIndex.BUCKETS, 0)));
      indexCompactedAt = watermark;
    }
    deletedUpTo = watermark;
  }
}
