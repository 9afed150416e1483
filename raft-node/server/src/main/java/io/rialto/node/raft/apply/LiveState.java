package io.rialto.node.raft.apply;

import io.rialto.node.directory.Finding;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.StateView;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreFigures;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that is open now, for the threads that read and maintain it beside applying. They take
 * no lock, so a stop or a snapshot install can close the database under them. This class tells such
 * failures from damage, which it records, and from the rest, which halt the node.
 */
final class LiveState {
  private static final Logger LOG = LoggerFactory.getLogger(LiveState.class);

  private final StateFiles files;
  private final LifeCycle lifeCycle;
  private final FailStop failStop;
  private volatile MachineState state;
  private volatile boolean closing;

  LiveState(StateFiles files, LifeCycle lifeCycle, FailStop failStop) {
    this.files = files;
    this.lifeCycle = lifeCycle;
    this.failStop = failStop;
  }

  void publish(MachineState opened) {
    state = opened;
  }

  /** Returns the state that was open, or null. */
  MachineState close() {
    MachineState open = state;
    if (open != null) {
      state = null;
      open.close();
    }
    return open;
  }

  void closing() {
    closing = true;
  }

  boolean isClosing() {
    return closing;
  }

  /** False at startup and while a snapshot is being installed. */
  boolean isRunning() {
    return lifeCycle.getCurrentState() == LifeCycle.State.RUNNING;
  }

  MachineState get() {
    MachineState open = state;
    if (open == null) {
      throw new NotOpenException();
    }
    return open;
  }

  MachineState settled() {
    if (closing || !isRunning()) {
      throw new NotOpenException();
    }
    return get();
  }

  StateView view(Function<MachineState, StateView> kind) {
    MachineState open = get();
    try {
      return kind.apply(open);
    } catch (StoreException closed) {
      if (open != state) {
        throw new NotOpenException();
      }
      throw closed;
    }
  }

  StoreFigures storeFigures() {
    MachineState open = state;
    try {
      return open == null ? null : open.storeFigures();
    } catch (StoreException closed) {
      LOG.debug("the database is being closed or replaced", closed);
      return null;
    }
  }

  void requireSound() {
    maintain(MachineState::requireSound);
    updateCompactions();
  }

  private void updateCompactions() {
    maintain(open -> open.setCompacts(!files.isStateDamaged()));
  }

  /** Skips the work while a snapshot is being installed. */
  void maintain(Consumer<MachineState> work) {
    MachineState open = state;
    if (open == null || !isRunning()) {
      return;
    }
    try {
      work.accept(open);
    } catch (StoreException e) {
      if (open == state && isRunning()) {
        damaged(e);
      }
    }
  }

  void makeSnapshot(SnapshotMaker maker, AppliedEntries applied) {
    MachineState open = state;
    if (open == null || !applied.any() || files.isStateDamaged() || !isRunning()) {
      return;
    }
    try {
      maker.make(open);
    } catch (IOException | RuntimeException e) {
      if (open == state && !closing && !recordIfDamage(e)) {
        failStop.halt(ExitCode.SNAPSHOT, "a snapshot could not be made", e);
      }
    }
  }

  /**
   * Damage that only a reader meets fails that read. Any other failure of the store halts the node.
   */
  void damaged(StoreException failure) {
    if (!closing && !(failure.isOfView() && recordIfDamage(failure))) {
      failStop.halt(ExitCode.STORE, failure.getMessage(), failure);
    }
  }

  private boolean recordIfDamage(Exception failure) {
    boolean isDamage = Corruption.caused(failure);
    if (isDamage) {
      files.damage().add(new Finding(Finding.Part.STATE, Reasons.of(failure)));
      // At once: closing the failed view would start a compaction of that very file.
      updateCompactions();
    }
    return isDamage;
  }
}
