package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Interruption;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.plugged.PluggedAudit;
import io.rialto.node.plugged.PluggedReply;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What 0.3.0 stored for a state machine of API level 2. ReleasedDataTest replays its log. */
@Tag("P3")
class ReleasedLocksTest {
  @TempDir Path work;

  private Code jar;
  private MachineState state;

  @BeforeEach
  void open() throws IOException {
    Path directory = StoredRelease.FORMAT_8.unpack("locks", work);
    jar = ReleasedData.storedJar(directory);
    state =
        MachineState.open(
            ReleasedData.live(directory),
            null,
            StoreOptions.standard(),
            Plugged.of(jar),
            failure -> {});
  }

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void theAuditLogHasReasonsAndCallbacks() {
    List<PluggedAudit.Executed> commands = new ArrayList<>();
    List<PluggedAudit.Callback> callbacks = new ArrayList<>();
    try (StateView view = state.view()) {
      AuditReader.everyone(
          view,
          0,
          view.applied().index(),
          block -> {
            PluggedAudit.read(block, commands::add, callbacks::add, key -> {});
            return true;
          });
    }

    assertThat(commands)
        .extracting(each -> PluggedReply.reasonOf(each.answer().outcome(), each.answer().body()))
        .containsExactly("", "", "", "NO_CLAIM");
    long copiedMillis = Instant.parse("2027-01-02T07:17:06.003Z").toEpochMilli();
    assertThat(callbacks)
        .containsSequence(
            new PluggedAudit.Callback("restored", 0),
            new PluggedAudit.Callback("resumed", copiedMillis),
            new PluggedAudit.Callback("timePassed", 0));
  }

  @Test
  void theHoldersLeaseIsStillDueAfterAnOutage() {
    EntryResult before = apply(0, null, null);
    long leftMillis = before.nextDueMillis() - before.logTimeMillis();
    assertThat(leftMillis).isBetween(3_540_000L, 3_600_000L);

    EntryResult after = apply(86_400_000, null, null);

    assertThat(after.nextDueMillis() - after.logTimeMillis()).isEqualTo(leftMillis);
  }

  /** That row lasts only while a jar arrives, so the hash that 0.3.0 computed pins its bytes. */
  @Test
  void anInterruptionIsStoredAsInTheRelease() {
    long sinceMillis = state.applied().logTimeMillis();

    apply(5_000, new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, true), jar.part(0, 1_000));

    try (StateView view = state.view()) {
      assertThat(Interruption.in(view)).contains(new Interruption(sinceMillis, true));
    }
    apply(1, null, jar.part(0, jar.bytes().length));
    assertThat(HexFormat.of().formatHex(state.applied().hash()))
        .isEqualTo("1d72214d0528a214d47e4bfb695fd5b24ce8946beee3f9ccdec9e1e11c4d9abf");
  }

  private EntryResult apply(long laterMillis, ClusterLife life, CodePart part) {
    AppliedMark last = state.applied();
    return state.apply(
        new Entry(
            last.index() + 1,
            last.term(),
            life,
            0,
            null,
            part,
            "n1",
            last.logTimeMillis() + laterMillis,
            List.of(),
            List.of()),
        false);
  }
}
