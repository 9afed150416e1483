package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Ticker;
import com.google.common.reflect.Reflection;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentTransfersTest {
  private static final Operation POLICY =
      new Operation.SetArchive(new ArchiveState.Store("/archive", "", ""), 1_000);

  @TempDir private Path work;

  /** Gets the name of each method that is called on an {@link #intercepted} store. */
  private ThrowingConsumer<String> beforeCall = method -> {};

  private static InMemoryState replica(long seed) {
    InMemoryState state = new InMemoryState();
    Chassis chassis = Trading.chassis(state, MachineLimits.standard());
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    state.write(
        chassis
            .apply(new Entry(1, 1, life, 6, null, "n1", 0, List.of(), List.of(POLICY)), false)
            .changes());
    Random random = new Random(seed);
    for (long index = 2; index <= 600; index++) {
      Command add =
          new Command(CommandKind.ADD, "u" + random.nextInt(9), "", 1 + random.nextInt(99), "", 0);
      List<Operation> operations = List.of(new Operation.RequestCommand("", "", add));
      state.write(
          chassis
              .apply(new Entry(index, 1, "n1", index * 10, List.of(), operations), false)
              .changes());
    }
    return state;
  }

  private SegmentTransfers on(String folder) {
    return new SegmentTransfers(
        new ArchiveStores(store -> new FolderStore(work.resolve(folder))),
        new Scratch(work.resolve("scratch")));
  }

  @Test
  void aVoterConfirmsOnlyWhatItCanReadAndHasItself() throws IOException {
    InMemoryState rows = replica(1);
    ArchiveState state = ArchiveState.in(rows);
    Segment segment = on("shared").upload(rows, state, 1, 100);

    on("shared").check(replica(1), state, segment);
    assertThatThrownBy(() -> on("local").check(rows, state, segment))
        .hasMessageEndingWith("is missing");
    assertThatThrownBy(() -> on("shared").check(replica(2), state, segment))
        .hasMessageContaining("differs");
  }

  @Test
  void anObjectThatIsCutOrChangedAnywhereIsDamagedOrDecompressesAsBefore() throws IOException {
    InMemoryState rows = replica(1);
    Segment segment = on("shared").upload(rows, ArchiveState.in(rows), 1, 100);
    Path object = work.resolve("shared/" + segment.name() + ArchiveObject.EVENTS);
    String sha256 = segment.content().eventsSha256();
    byte[] bytes = Files.readAllBytes(object);
    assertThat(SegmentReader.isIntact(object, sha256)).isTrue();

    int harmless = 0;
    for (int at = 0; at < bytes.length; at++) {
      byte[] changed = bytes.clone();
      changed[at] = (byte) ~changed[at];
      harmless += SegmentReader.isIntact(Files.write(object, changed), sha256) ? 1 : 0;
      Files.write(object, Arrays.copyOf(bytes, at));
      assertThat(SegmentReader.isIntact(object, sha256)).as("cut at %d", at).isFalse();
    }
    assertThat(harmless).isLessThan(bytes.length / 100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"head", "put", "get"})
  void theAlarmIsUpWhileACallToTheStoreHangs(String hanging) throws IOException {
    AtomicLong nanos = new AtomicLong();
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos.get();
          }
        };
    ArchiveStores stores = new ArchiveStores(store -> intercepted(), ticker);
    try (Archive archive = new Archive(null, null, stores, work, 0)) {
      List<Boolean> alarms = new ArrayList<>();
      beforeCall =
          method -> {
            if (method.equals(hanging)) {
              alarms.add(archive.hasAlarm());
              nanos.addAndGet(
                  TimeUnit.MILLISECONDS.toNanos(ArchiveStores.ARCHIVE_CALL_MILLIS + 1L));
              alarms.add(archive.hasAlarm());
            }
          };
      InMemoryState rows = replica(1);

      new SegmentTransfers(stores, new Scratch(work.resolve("scratch")))
          .upload(rows, ArchiveState.in(rows), 1, 100);

      assertThat(alarms).containsExactly(false, true, false, true);
      assertThat(archive.hasAlarm()).isFalse();
    }
  }

  @Test
  void aReadOfAColdObjectRequestsOneRestoreAndReportsItsProgress() throws IOException {
    InMemoryState rows = replica(1);
    for (long last : List.of(100L, 200L)) {
      Segment segment = on("shared").upload(rows, ArchiveState.in(rows), last - 99, last);
      apply(rows, new ArchiveNote.Propose(segment));
      apply(rows, new ArchiveNote.Confirm("n1", 0, segment.name(), List.of("n1")));
    }
    beforeCall =
        method -> {
          if (method.equals("get")) {
            throw new ObjectStore.ColdException("the object", null);
          }
        };
    List<Object> reports = new ArrayList<>();
    ArchivePeers peers =
        Reflection.newProxy(ArchivePeers.class, (proxy, method, notes) -> reports.add(notes[0]));
    try (Archive archive =
        new Archive(null, peers, new ArchiveStores(store -> intercepted()), work, 0)) {
      ArchiveException cold =
          assertThrows(
              ArchiveException.class,
              () -> archive.history(rows, () -> {}).blocks("", 0, 600, block -> true));
      assertThat(archive.restoreIfCold(cold, rows, "", 0, 600))
          .hasMessage("restoring this history from cold storage. That can take hours");

      apply(rows, new ArchiveNote.RequestRestore(new Restore("", 0, 200, 0, 0)));
      apply(rows, new ArchiveNote.RestoreProgress(new Restore("", 0, 200, 1, 2)));

      assertThat(archive.restoreIfCold(cold, rows, "", 0, 600))
          .hasMessageContainingAll("restoring", "1 of 2 segments are ready");
      assertThat(reports).singleElement().asString().contains("request_restore");
    }
  }

  private ObjectStore intercepted() {
    ObjectStore folder = new FolderStore(work.resolve("shared"));
    return Reflection.newProxy(
        ObjectStore.class,
        (proxy, method, arguments) -> {
          beforeCall.accept(method.getName());
          return method.invoke(folder, arguments);
        });
  }

  private static void apply(InMemoryState rows, Operation note) {
    Chassis chassis = Trading.chassis(rows, MachineLimits.standard());
    Entry entry =
        new Entry(chassis.applied().index() + 1, 1, "n1", 6_000, List.of(), List.of(note));
    rows.write(chassis.apply(entry, false).changes());
  }

  @Test
  void noObjectIsOverwritten() throws IOException {
    InMemoryState rows = replica(1);
    ArchiveState state = ArchiveState.in(rows);
    Segment segment = on("shared").upload(rows, state, 1, 100);
    assertThat(on("shared").upload(rows, state, 1, 100)).isEqualTo(segment);
    assertThat(on("shared").upload(replica(2), state, 1, 100).name()).isNotEqualTo(segment.name());

    Path object =
        Files.writeString(work.resolve("shared/" + segment.name() + ".events.zst"), "damaged");

    assertThat(on("shared").upload(rows, state, 1, 100).name()).isEqualTo(segment.name() + "-2");
    assertThat(object).hasContent("damaged");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSegmentEndsWithItsStretchAndItsIndexNamesEachUsersEntries(long seed) throws IOException {
    InMemoryState rows = replica(seed);
    ArchiveState state = ArchiveState.in(rows);
    SegmentPlan plan = SegmentPlan.next(rows, state, 500 * seed).orElseThrow();
    assertThat(plan).isEqualTo(new SegmentPlan(1, 100, 1_000));
    Segment segment = on("shared").upload(rows, state, 1, plan.lastIndex());

    for (int user = 0; user < 10; user++) {
      List<Long> entries = new ArrayList<>();
      AuditReader.entriesOf(rows, "u" + user, 1, 100, entries::add);
      assertThat(
              SegmentReader.entriesOf(
                  Files.newInputStream(work.resolve("shared/" + segment.name() + ".users.zst")),
                  "u" + user))
          .isEqualTo(entries);
    }
  }
}
