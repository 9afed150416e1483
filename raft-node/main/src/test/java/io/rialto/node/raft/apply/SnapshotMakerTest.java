package io.rialto.node.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.model.SampleLog;
import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotMakerTest {
  @TempDir Path work;

  private final SnapshotStorage storage = new SnapshotStorage();
  private final SnapshotMaker maker = new SnapshotMaker(storage);

  @BeforeEach
  void openStorage() throws IOException {
    storage.open(work.resolve("sm"), work.resolve("received"));
  }

  @Test
  void whatWasMadeBesideIsTakenOnce() throws IOException {
    try (MachineState state = state()) {
      AppliedMark mark = state.applied();
      maker.make(state);

      assertThat(take(state, mark.index() + 1)).isEqualTo(mark.index());
      assertThat(take(state, mark.index() + 1)).isEqualTo(mark.index() + 1);
    }
  }

  /** A new leader's first entry is the engine's own: it has an index, and changes no state. */
  @Test
  void noSnapshotIsBehindTheOneBefore() throws IOException {
    try (MachineState state = state()) {
      AppliedMark mark = state.applied();
      assertThat(take(state, mark.index() + 1)).isEqualTo(mark.index() + 1);

      maker.make(state);

      assertThat(take(state, mark.index() + 1)).isEqualTo(mark.index() + 1);
    }
  }

  /** The sender's last entry may have been the engine's own, too. */
  @Test
  void noSnapshotIsBehindTheOneThatWasInstalled() throws IOException {
    try (MachineState state = state()) {
      AppliedMark mark = state.applied();
      maker.rest();
      maker.begin(mark.index() + 1);

      maker.make(state);

      assertThat(take(state, mark.index() + 2)).isEqualTo(mark.index() + 2);
    }
  }

  private long take(MachineState state, long index) throws IOException {
    return maker.take(state, state.applied().term(), index, System.nanoTime()).index();
  }

  private MachineState state() throws IOException {
    MachineState state =
        MachineState.open(
            new LiveDirectory(work.resolve("live")),
            null,
            StoreOptions.standard(),
            new HostedTrading(MachineLimits.standard()),
            failure -> {});
    SampleLog.of(7, 20).entries().forEach(entry -> state.apply(entry, false));
    return state;
  }
}
