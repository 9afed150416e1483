package io.rialto.node.raft.apply;

import io.rialto.node.directory.DamageRecord;
import io.rialto.node.directory.Finding;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The files from which a replica loads its state. The live database, the newest snapshot and the
 * log may each end at another index; this decides where to begin.
 *
 * @param directory the node's data directory
 */
public record StateFiles(
    Path directory,
    LiveDirectory live,
    StoreOptions options,
    RaftSafety safety,
    DamageRecord damage) {

  boolean isStateDamaged() {
    return damage.has(Finding.Part.STATE);
  }

  /**
   * Opens the live database, or the newest snapshot if that is ahead.
   *
   * @param before the state that was open so far; null at startup
   * @param newest null if there is no snapshot
   */
  MachineState open(
      MachineState before,
      StoredSnapshot newest,
      HostedMachine blueprint,
      Consumer<StoreException> failed)
      throws IOException {
    return before != null && newest != null && newest.index() > before.applied().index()
        ? MachineState.install(live, newest, options, blueprint, failed)
        : MachineState.open(live, newest, options.compacting(!isStateDamaged()), blueprint, failed);
  }

  /** Whether Ratis must begin from a new snapshot of the opened state instead of the newest one. */
  boolean needsSnapshot(MachineState opened, StoredSnapshot newest, boolean isStartup)
      throws IOException {
    long index = opened.applied().index();
    if (newest == null) {
      // Ratis would replay from the first entry, which may have been purged.
      return index > 0;
    }
    // If the log has lost entries that the state holds, their indexes must not be used again.
    boolean isAheadOfLog =
        isStartup && index > Math.max(newest.index(), safety.lastIndexAtStartup());
    // A newer snapshot, for which the log was purged, is damaged or gone.
    boolean isBehindLog =
        isStartup && index > newest.index() && safety.firstIndexAtStartup() > newest.index() + 1;
    return isAheadOfLog || isBehindLog;
  }
}
