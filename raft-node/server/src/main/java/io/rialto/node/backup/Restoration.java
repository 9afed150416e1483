package io.rialto.node.backup;

import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.raft.backup.ReplayedState;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Brings back the state of any moment that a folder's backups hold, and proves it: the log is
 * applied on until the hash chain meets a value that a node has reported, which no other state
 * behind that moment leads to.
 */
final class Restoration {
  private final BackupFolder folder;
  private final Blueprint machine;
  private final List<BackupRecord> backups;

  Restoration(BackupFolder folder, Blueprint machine) throws IOException {
    this.folder = folder;
    this.machine = machine;
    this.backups = folder.backups();
    if (backups.isEmpty()) {
      throw new IOException(folder.root() + " holds no backup");
    }
  }

  /** What is done with a state while it is the wanted one. */
  @FunctionalInterface
  interface Use<T> {
    T of(ReplayedState state) throws IOException;
  }

  /** The latest backup. */
  BackupContents latest() {
    return backups.get(backups.size() - 1).getContents();
  }

  /**
   * Blocks as long as it takes to read a checkpoint and to apply the log behind it.
   *
   * @param work an empty directory, whose contents are deleted in the end
   * @return what was made of the state; proven
   * @throws IOException if no backup holds the moment, or if the state cannot be proven; says why
   */
  <T> T at(Moment moment, Path work, Use<T> use) throws IOException {
    BackupCheckpoint checkpoint = checkpoint(moment);
    NativeCode.load(work);
    Path files = work.resolve("checkpoint");
    folder.layOut(checkpoint, files);
    try (ReplayedState state =
        ReplayedState.open(
            machine,
            work.resolve("state"),
            files,
            checkpoint.getTerm(),
            checkpoint.getLogIndex())) {
      // An unfinished backup may have left log behind the latest record.
      state.replay(folder.log(), latest().getLastLogIndex(), moment::includes);
      T made = use.of(state);
      prove(state);
      return made;
    } finally {
      Directories.deleteFully(files);
      Directories.deleteFully(work.resolve("state"));
    }
  }

  private BackupCheckpoint checkpoint(Moment moment) throws IOException {
    BackupContents last = latest();
    boolean isBeyond =
        moment.logIndex() == Long.MAX_VALUE
            ? moment.logTimeMillis() != Long.MAX_VALUE
                && moment.logTimeMillis() > last.getLogTimeMillis()
            : moment.logIndex() > last.getLastLogIndex();
    Optional<BackupCheckpoint> best = Optional.empty();
    for (BackupRecord backup : backups) {
      BackupCheckpoint checkpoint = backup.getContents().getCheckpoint();
      if (moment.includes(checkpoint.getLogIndex(), checkpoint.getLogTimeMillis())) {
        best = Optional.of(checkpoint);
      }
    }
    if (isBeyond || best.isEmpty()) {
      BackupCheckpoint first = backups.get(0).getContents().getCheckpoint();
      throw new IOException(
          "no backup holds "
              + moment
              + ": they go from "
              + describe(first.getLogIndex(), first.getLogTimeMillis())
              + " to "
              + describe(last.getLastLogIndex(), last.getLogTimeMillis()));
    }
    return best.get();
  }

  static String describe(long logIndex, long logTimeMillis) {
    return "log index " + logIndex + " (" + Instant.ofEpochMilli(logTimeMillis) + ")";
  }

  /** Goes on to the next value of the chain that is known, at the latest that of a backup's end. */
  private void prove(ReplayedState state) throws IOException {
    long index = state.index();
    long restored = state.applied().index();
    BackupContents end =
        backups.stream()
            .map(BackupRecord::getContents)
            .filter(backup -> backup.getLastLogIndex() >= index)
            .findFirst()
            .orElseThrow();
    state.replay(
        folder.log(), end.getLastLogIndex(), (next, time) -> state.provenIndex() < restored);
    boolean isAtEnd =
        state.index() == end.getLastLogIndex()
            && Arrays.equals(state.applied().hash(), end.getHash().toByteArray());
    if (state.provenIndex() < restored && !isAtEnd) {
      throw new IOException(
          "the hash chain does not lead from log index "
              + restored
              + " to what "
              + end.getNodeId()
              + " had at "
              + end.getLastLogIndex()
              + ": the backup is damaged");
    }
  }
}
