package io.rialto.node.backup;

import io.rialto.node.archive.ArchiveStores;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.StoreException;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of checking a whole folder offline: every checksum, and a replay of all log from each
 * checkpoint to the next.
 *
 * @param lost points between the oldest and the newest backup that cannot be restored
 * @param findings damage that no backup has dealt with yet
 * @param known damage that a backup has reported and could not repair
 */
record FolderCheck(
    Inventory inventory,
    Ranges restorable,
    Ranges lost,
    List<String> findings,
    List<String> known) {

  /**
   * Blocks until all is read and replayed. The folder stays as it is.
   *
   * @param work a directory that is made, and deleted in the end
   */
  static FolderCheck of(BackupFolder folder, HostedMachine machine, Path work) throws IOException {
    Inventory inventory = Inventory.of(folder, new FileChecks());
    Damage all = Damage.in(inventory);
    List<String> findings = all.sinceLastBackup(inventory).sentences();
    List<String> known = all.sentences();
    known.removeAll(findings);
    if (inventory.backups().isEmpty()) {
      findings.add(folder.root() + " holds no backup");
    }
    unrecordedLog(inventory).ifPresent(findings::add);
    Ranges unproven = replay(inventory, new Verification(inventory, machine, work), findings);
    Ranges restorable = inventory.restorable().minus(unproven);
    return new FolderCheck(
        inventory, restorable, inventory.span().minus(restorable), findings, known);
  }

  /** Returns the points that a failed replay leaves in doubt. */
  private static Ranges replay(
      Inventory inventory, Verification verification, List<String> findings) throws IOException {
    List<BackupCheckpoint> intact = new ArrayList<>();
    for (BackupCheckpoint checkpoint : inventory.checkpoints()) {
      if (inventory.isIntact(checkpoint)) {
        intact.add(checkpoint);
      }
    }
    Ranges unproven = new Ranges();
    for (int i = 0; i < intact.size(); i++) {
      long first = intact.get(i).getLogIndex();
      long next = i + 1 < intact.size() ? intact.get(i + 1).getLogIndex() : Long.MAX_VALUE;
      long bound =
          ends(inventory).stream().filter(end -> end >= next).findFirst().orElse(inventory.top());
      long last = inventory.chain(first, bound).end();
      try {
        // Each state refers to all the segments that earlier ones do.
        boolean isNewest = i == intact.size() - 1;
        findings.addAll(
            verification.check(
                intact.get(i), last, state -> isNewest ? archiveFaults(state) : List.of()));
      } catch (Verification.UnprovenException e) {
        findings.add(e.getMessage());
        long proven =
            ends(inventory).stream().filter(end -> end < e.index()).reduce(first - 1, Math::max);
        unproven.add(proven + 1, Math.min(last, next - 1));
      } catch (StoreException e) {
        String cause = e.getCause() == null ? "" : ": " + e.getCause().getMessage();
        findings.add(
            "the log after entry " + first + " cannot be replayed: " + e.getMessage() + cause);
        unproven.add(first, Math.min(last, next - 1));
      }
    }
    return unproven;
  }

  private static List<String> archiveFaults(ReplayedState state) {
    try (StateView rows = state.view();
        ArchiveStores stores = new ArchiveStores()) {
      return stores.checkReferences(rows);
    }
  }

  private static List<Long> ends(Inventory inventory) {
    return inventory.backups().stream().map(BackupContents::getLastLogIndex).toList();
  }

  /** Log that continues the last record is the only sign that a later record was lost. */
  static Optional<String> unrecordedLog(Inventory inventory) throws IOException {
    long top = inventory.top();
    List<LogSegment> beyond = inventory.chain(top, Long.MAX_VALUE).files();
    if (beyond.isEmpty()) {
      return Optional.empty();
    }
    BackupFolder folder = inventory.folder();
    Set<Path> pending = new Pruning(folder).filesOf(folder.records(BackupFolder.RETIRED).good());
    return pending.contains(beyond.get(0).file())
        ? Optional.empty()
        : Optional.of(
            folder.log()
                + " holds entries "
                + (top + 1)
                + " to "
                + beyond.get(beyond.size() - 1).end()
                + ", but no record in "
                + folder.recordDirectory()
                + " covers them: that backup did not finish, or its record is missing");
  }
}
