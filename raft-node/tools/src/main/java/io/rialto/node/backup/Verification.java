package io.rialto.node.backup;

import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.offline.NativeCode;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDamagedException;
import io.rialto.node.store.StoreException;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Does what a restore does, to find out whether backups are good: it applies the log to a
 * checkpoint, and at the end of each backup the hash must be the one that the node had.
 */
final class Verification {
  private final Inventory inventory;
  private final HostedMachine machine;
  private final Path work;

  /**
   * Verifies the backups of an inventory.
   *
   * @param work a directory that is made when needed, and deleted after each use
   */
  Verification(Inventory inventory, HostedMachine machine, Path work) {
    this.inventory = inventory;
    this.machine = machine;
    this.work = work;
  }

  /** Files with the right checksums do not give the recorded state. */
  static final class UnprovenException extends IOException {
    private static final long serialVersionUID = 1L;

    private final long index;
    private final boolean mayBeOtherJar;

    UnprovenException(long index, String message, Throwable cause) {
      this(index, message, cause, false);
    }

    UnprovenException(long index, String message, Throwable cause, boolean mayBeOtherJar) {
      super(message, cause);
      this.index = index;
      this.mayBeOtherJar = mayBeOtherJar;
    }

    /** Whether the log was replayed by a named jar, which need not be the one that wrote it. */
    boolean mayBeOtherJar() {
      return mayBeOtherJar;
    }

    /** The end of the backup that was not reached, or the checkpoint that did not open. */
    long index() {
      return index;
    }
  }

  /** What is done with a state while it is open. */
  @FunctionalInterface
  interface Use<T> {
    T of(ReplayedState state) throws IOException;
  }

  /** Opens an intact checkpoint for as long as it is used. */
  <T> T open(BackupCheckpoint checkpoint, Use<T> use) throws IOException {
    try {
      Path files = work.resolve("checkpoint");
      inventory.layOut(checkpoint, files);
      NativeCode.load(work);
      try (ReplayedState state =
          ReplayedState.open(
              machineFor(files),
              work.resolve("state"),
              files,
              checkpoint.getTerm(),
              checkpoint.getLogIndex())) {
        return use.of(state);
      }
    } catch (SnapshotDamagedException e) {
      // Its own message is about a node's snapshot, and a full disk ends here too.
      Throwable first = e;
      while (first.getCause() != null) {
        first = first.getCause();
      }
      throw new UnprovenException(
          checkpoint.getLogIndex(),
          "the checkpoint at log index "
              + checkpoint.getLogIndex()
              + " cannot be opened: "
              + first.getMessage(),
          e);
    } finally {
      Directories.deleteFully(work);
    }
  }

  /** From storage format 6 on a checkpoint holds its jar, so nobody has to name one. */
  private HostedMachine machineFor(Path checkpoint) throws IOException {
    if (machine instanceof Plugged named) {
      return named.with(inventory.takeovers());
    }
    Optional<Code> stored;
    try {
      stored = CheckpointMark.read(checkpoint, StoredCode::in);
    } catch (StoreException reportedWhenItIsOpened) {
      return machine;
    }
    return stored.isEmpty() ? machine : Plugged.of(stored.get()).with(inventory.takeovers());
  }

  /** The named jar, if it is what applies the next entry, as in storage format 5. */
  private Optional<Code> namedJarOn(ReplayedState state) {
    try (StateView rows = state.view()) {
      return machine.code().filter(jar -> StoredCode.digestIn(rows).isEmpty());
    }
  }

  /**
   * Blocks as long as it takes to read the checkpoint and to apply the log up to an entry.
   *
   * @throws UnprovenException if a backup that ends on the way has another hash
   */
  void check(BackupCheckpoint from, long last) throws IOException {
    check(from, last, state -> null);
  }

  /** The same; returns what is made of the state at the end of the last backup on the way. */
  <T> T check(BackupCheckpoint from, long last, Use<T> use) throws IOException {
    Inventory.Chain chain = inventory.chain(from.getLogIndex(), last);
    return open(
        from,
        state -> {
          Optional<Code> named = namedJarOn(state);
          for (BackupContents backup : inventory.backups()) {
            long end = backup.getLastLogIndex();
            if (end >= from.getLogIndex() && end <= last) {
              state.replay(chain.files(), end, (index, time) -> true);
              require(state, from, backup, named);
            }
          }
          return use.of(state);
        });
  }

  private static void require(
      ReplayedState state, BackupCheckpoint from, BackupContents backup, Optional<Code> named)
      throws UnprovenException {
    byte[] found = state.applied().hash();
    byte[] wanted = backup.getHash().toByteArray();
    if (!Arrays.equals(found, wanted)) {
      throw new UnprovenException(
          backup.getLastLogIndex(),
          "from the checkpoint at log index "
              + from.getLogIndex()
              + " the log leads to hash "
              + HexFormat.of().formatHex(found, 0, 8)
              + " at entry "
              + state.index()
              + ", and not to "
              + HexFormat.of().formatHex(wanted, 0, 8)
              + ", which "
              + backup.getNodeId()
              + " had"
              + named
                  .map(
                      jar ->
                          "; perhaps jar "
                              + jar
                              + " answers the log differently than the one that wrote it: name that one with --machine")
                  .orElse(""),
          null,
          named.isPresent());
    }
  }
}
