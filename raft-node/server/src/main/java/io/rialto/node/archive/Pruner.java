package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Deletes this node's rows of archived or expired events. The store may have changed since the
 * voters confirmed a segment, so it is read once more, and repaired while the rows are still here.
 * For one thread; blocks.
 */
final class Pruner {
  /** Deleting archived rows costs a flush and a compaction, so it is done no more often. */
  private static final int ARCHIVE_DELETE_MILLIS = 60_000;

  private static final long PAUSE_MILLIS_MIN = 2_000;

  /** The same under a retention period, whose shortest is a minute. */
  private static final long RETENTION_DELETE_MILLIS = 15_000;

  private final ReplicatedMachine machine;
  private final SegmentRepair repair;
  private final StoreClaim claim;
  private final Pause deletion;
  private final Backoff backoff;
  private long provenUpTo;

  Pruner(ReplicatedMachine machine, SegmentRepair repair, StoreClaim claim, ArchiveStores stores) {
    this.machine = machine;
    this.repair = repair;
    this.claim = claim;
    deletion = stores.newPause();
    backoff = new Backoff("deleting archived events", stores.newPause());
  }

  /** Empty unless the latest attempt failed. Any thread. */
  String fault() {
    return backoff.fault();
  }

  void look(ArchiveState state) {
    if (state.deletedUpTo() > 0 && deletion.isOver()) {
      machine.deleteArchived(state.deletedUpTo());
      deletion.begin(RETENTION_DELETE_MILLIS);
    } else if (state.archivedUpTo() > 0 && deletion.isOver()) {
      backoff.attempt(state, () -> prune(state));
    }
  }

  private void prune(ArchiveState state) throws IOException {
    // A read replica needs no access to the store, and relies on the voters.
    if (provenUpTo < state.watermark() && !machine.isReadReplica()) {
      prove(state);
    }
    machine.deleteArchived(state.watermark());
    provenUpTo = state.watermark();
    deletion.begin(
        Math.min(ARCHIVE_DELETE_MILLIS, Math.max(PAUSE_MILLIS_MIN, 2 * state.afterMillis())));
  }

  private void prove(ArchiveState state) throws IOException {
    requireClaim(state);
    for (Segment segment : stillHere(state)) {
      Optional<SegmentRepair.Gap> gap = repair.ensure(state, segment, true);
      if (gap.isPresent()) {
        throw new IOException(
            gap.get().reason()
                + ". This node keeps those events, to write them again while archiving is on");
      }
    }
    requireClaim(state);
  }

  private void requireClaim(ArchiveState state) throws IOException {
    if (repair.mayWrite(state)) {
      claim.require(state);
    }
  }

  private List<Segment> stillHere(ArchiveState state) {
    try (StateView view = machine.view()) {
      long[] oldest = {state.watermark() + 1};
      for (Table table : List.of(Table.AUDIT, Table.ACCESS_LOG)) {
        view.scan(
            table,
            Keys.audit(provenUpTo + 1),
            null,
            (key, row) -> {
              oldest[0] = Math.min(oldest[0], new RowDecoder(key).fixed8());
              return false;
            });
      }
      return Segments.ends(view, oldest[0], state.watermark()).stream()
          .map(end -> Segments.endingAt(view, end))
          .toList();
    }
  }
}
