package io.rialto.node.backup;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.raft.backup.ReplayedState;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Finds out whether a backup is good, by doing what a restore does: the log is applied from the
 * checkpoint before, and must lead to the new checkpoint; and from there to the end, where the hash
 * must be the one that the node had.
 */
final class Verification {
  private final BackupFolder folder;
  private final Blueprint machine;

  Verification(BackupFolder folder, Blueprint machine) {
    this.folder = folder;
    this.machine = machine;
  }

  /**
   * Blocks as long as it takes to read the checkpoint and to apply the log.
   *
   * @param before of the backup that this one goes on from; null if it begins anew
   * @throws IOException if the backup is not good; says why
   */
  void check(BackupContents taken, BackupCheckpoint before) throws IOException {
    Path work = folder.work();
    try {
      NativeCode.load(work);
      BackupCheckpoint own = taken.getCheckpoint();
      try (ReplayedState state = open(own, work.resolve("own"))) {
        if (before != null && before.getLogIndex() < own.getLogIndex()) {
          try (ReplayedState earlier = open(before, work.resolve("before"))) {
            earlier.replay(folder.log(), own.getLogIndex(), (index, time) -> true);
            require(earlier, own.getLogIndex(), state.applied());
          }
        }
        state.replay(folder.log(), taken.getLastLogIndex(), (index, time) -> true);
        require(
            state,
            taken.getLastLogIndex(),
            new AppliedMark(
                taken.getLastLogIndex(),
                taken.getLastTerm(),
                taken.getLogTimeMillis(),
                taken.getHash().toByteArray()));
      }
    } finally {
      Directories.deleteFully(work);
    }
  }

  private ReplayedState open(BackupCheckpoint checkpoint, Path work) throws IOException {
    Path files = work.resolve("checkpoint");
    folder.layOut(checkpoint, files);
    return ReplayedState.open(
        machine, work.resolve("state"), files, checkpoint.getTerm(), checkpoint.getLogIndex());
  }

  private static void require(ReplayedState replayed, long index, AppliedMark wanted)
      throws IOException {
    AppliedMark found = replayed.applied();
    if (replayed.index() != index || !Arrays.equals(found.hash(), wanted.hash())) {
      throw new IOException(
          "the log leads to hash "
              + HexFormat.of().formatHex(found.hash(), 0, 8)
              + " at entry "
              + replayed.index()
              + ", and not to "
              + HexFormat.of().formatHex(wanted.hash(), 0, 8)
              + " at entry "
              + index);
    }
  }
}
