package io.rialto.node.raft.ratis;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.SnapshotInfo;

/** What a leader's senders ask of its state machine, so that damage does not spread. Any thread. */
public interface SnapshotSource {
  /** Whether the snapshot's files are intact, as they are on the disk now. Does not block. */
  default CompletableFuture<Boolean> verify(SnapshotInfo snapshot) {
    return CompletableFuture.completedFuture(true);
  }

  /** An entry that a follower needs could not be read from the log. */
  default void logUnreadable() {}
}
