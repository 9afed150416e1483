package io.rialto.node.backup;

import static io.rialto.node.backup.RecordedCluster.FIRST;
import static io.rialto.node.backup.RecordedCluster.LAST;
import static io.rialto.node.backup.RecordedCluster.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.store.Directories;
import io.rialto.node.store.FragileDisk;
import io.rialto.proto.cluster.BackupRange;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each file of a backup folder is deleted, truncated and corrupted; each step of backup, prune and
 * restore meets a crash and a full disk. The outcome is the right state or a clear error, the next
 * backup succeeds, and other people's files stay.
 *
 * <p>The folder has two backups by release 9b0dc7b, up to 55 and 151, and one by this code, up to
 * 240. RocksDB's own writes, which go to work directories only, are not steps.
 */
@Tag("P7")
@Tag("full")
class BackupFaultMatrixTest {
  private static final long END = 240;
  private static final long NEXT = 250;
  private static final Map<String, String> FOREIGN =
      Map.of(
          "log/postgres.log",
          "mine",
          "log/log_2024-2025",
          "mine",
          "log/log_2-3",
          "mine",
          "files/contract.pdf",
          "mine",
          "files/" + "ab".repeat(32),
          "mine",
          "backups/README.txt",
          "mine",
          "work-2026/thesis/chapter1.tex",
          "mine");

  /** Outcomes whose aftermath has been checked. */
  private static final Set<List<Object>> CHECKED = new HashSet<>();

  @TempDir(factory = InMemoryTempDir.class)
  static Path directory;

  private static RecordedCluster cluster;
  private static TestFolder empty;
  private static TestFolder released;
  private static TestFolder whole;

  private enum FileFault {
    DELETE,
    TRUNCATE,
    CORRUPT;

    void apply(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      Files.delete(file);
      if (this == TRUNCATE) {
        Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      } else if (this == CORRUPT) {
        byte[] corrupt = Arrays.copyOf(bytes, Math.max(1, bytes.length));
        corrupt[corrupt.length / 2] = (byte) ~corrupt[corrupt.length / 2];
        Files.write(file, corrupt);
      }
    }
  }

  enum StepFault {
    CRASH,
    OUT_OF_SPACE;

    FragileDisk after(int steps) {
      return this == CRASH
          ? new FragileDisk(steps)
          : FragileDisk.fullAfter(steps).whereRenamesNeedSpace();
    }
  }

  private interface Procedure {
    void run(TestFolder folder, FragileDisk disk) throws IOException;
  }

  private interface Aftermath {
    void check(TestFolder folder, boolean hasSucceeded) throws Exception;
  }

  @BeforeAll
  static void takeBackups() throws IOException {
    cluster = new RecordedCluster(directory);
    empty = new TestFolder(directory.resolve("empty"));
    empty.write(FOREIGN);
    released = TestFolder.releasedUpTo151(directory.resolve("old"));
    released.write(FOREIGN);
    whole = released.copyTo(directory.resolve("whole"));
    whole.backUp(cluster.at(END));
  }

  private static TestFolder copy(TestFolder original) throws IOException {
    Directories.deleteFully(directory.resolve("case"));
    return original.copyTo(Files.createDirectory(directory.resolve("case")).resolve("folder"));
  }

  @TestFactory
  Stream<DynamicTest> eachFile() throws IOException {
    return eachFileOf(whole);
  }

  /** {@code MirrorTest} has the steps. */
  @TestFactory
  Stream<DynamicTest> eachObjectOfABucket() throws IOException {
    return eachFileOf(whole.asBucket());
  }

  private static Stream<DynamicTest> eachFileOf(TestFolder original) throws IOException {
    List<String> files = new ArrayList<>(whole.files().keySet());
    files.removeAll(FOREIGN.keySet());
    assertThat(files).hasSize(20);
    return files.stream()
        .flatMap(
            file ->
                Stream.of(FileFault.values())
                    .map(
                        fault ->
                            dynamicTest(
                                fault + " " + file, () -> damage(copy(original), file, fault))));
  }

  private static void damage(TestFolder folder, String file, FileFault fault) throws IOException {
    fault.apply(folder.root.resolve(file));
    // Nothing shows that a record other than the newest was deleted, and no point needs it here.
    boolean isHarmless =
        file.equals("lock")
            || (fault == FileFault.DELETE && file.matches("backups/0*(55|151).txt"))
            || whole.files().get(file).equals(folder.files().get(file));

    String name = Path.of(file).getFileName().toString();
    String named =
        fault == FileFault.DELETE && !file.startsWith("files/") ? " is missing" : name + " is ";
    // One point for each checkpoint, or for each file of the log.
    long[] points = file.startsWith("files/") ? new long[] {100, END} : new long[] {100, 170, END};
    requireExactOrRefused(
        folder, points, named, file.matches("backups/0*240.txt") && fault == FileFault.DELETE);
    FolderCheck check = folder.verify();
    assertThat(check.findings().isEmpty()).as("%s", check.findings()).isEqualTo(isHarmless);
    if (!isHarmless) {
      assertThat(String.join("\n", check.findings())).contains(named);
    }

    Ranges lost = requireHealed(folder.copyTo(folder.root.resolveSibling("all-log")), FIRST + 1);
    // A node has all log but only its newest checkpoint.
    assertThat(lost.overlaps(SNAPSHOT, LAST)).isFalse();
    assertThat(lost.isEmpty() || file.startsWith("files/")).as("lost: %s", lost).isTrue();
    if (!file.startsWith("files/")) {
      requireHealed(folder, SNAPSHOT + 1);
    }
  }

  private static void requireExactOrRefused(
      TestFolder folder, long[] points, String named, boolean lostLastRecord) throws IOException {
    Ranges restorable = folder.inventory().restorable();
    String available = "Restorable with --at: " + folder.inventory().describe(restorable);
    for (long index : points) {
      if (restorable.contains(index)) {
        requireState(folder.restore(index), index);
      } else {
        assertThatThrownBy(() -> folder.restore(index))
            .hasMessageContaining(lostLastRecord ? "no backup holds" : named)
            .hasMessageEndingWith(available)
            .hasMessageNotContaining("--bootstrap");
      }
    }
    if (lostLastRecord) {
      requireState(folder.restore(Moment.LATEST), 151);
      assertThat(folder.remarks).singleElement().asString().contains("entries 152 to 240");
    } else if (!restorable.contains(END)) {
      assertThatThrownBy(() -> folder.restore(Moment.LATEST))
          .hasMessageContaining(named)
          .hasMessageEndingWith(available);
    }
  }

  /** Returns the points that the next backup reported as lost. */
  private static Ranges requireHealed(TestFolder folder, long firstKept) throws IOException {
    Ranges before = folder.inventory().restorable();
    Ranges lost = folder.backUp(cluster.at(NEXT, firstKept)).lost();

    Inventory after = folder.inventory();
    assertThat(Damage.in(after).sinceLastBackup(after).sentences()).isEmpty();
    assertThat(after.restorable().toString())
        .isEqualTo(new Ranges().add(FIRST, NEXT).minus(lost).toString());
    assertThat(before.minus(after.restorable()).list()).as("lost by the backup").isEmpty();
    if (!lost.isEmpty()) {
      assertThat(folder.remarks).contains("lost: log index " + lost + " cannot be restored");
    }
    // The backup has replayed its own range. Another one ends at a gap.
    for (BackupRange range : lost.list()) {
      long last = range.getFirstLogIndex() - 1;
      if (last >= FIRST) {
        requireState(folder.restore(last), last);
      }
    }
    requireForeignFiles(folder);
    return lost;
  }

  private static void requireState(AppliedMark restored, long index) {
    assertThat(restored.index()).isEqualTo(cluster.stateAt(index).index());
    assertThat(restored.hash()).isEqualTo(cluster.stateAt(index).hash());
  }

  private static void requireForeignFiles(TestFolder folder) {
    FOREIGN.forEach((name, text) -> assertThat(folder.root.resolve(name)).hasContent(text));
  }

  @ParameterizedTest
  @EnumSource(StepFault.class)
  void eachStepOfAFirstBackup(StepFault fault) throws Exception {
    eachStep(
        fault,
        empty,
        (folder, disk) -> folder.on(disk).backUp(cluster.at(100)),
        (folder, hasSucceeded) -> {
          if (hasSucceeded || !folder.inventory().backups().isEmpty()) {
            requireState(folder.restore(Moment.LATEST), 100);
          } else {
            assertThatThrownBy(folder::restoration).hasMessageEndingWith("holds no backup");
          }
          requireNextBackup(folder, 110, null, FIRST);
        });
  }

  @ParameterizedTest
  @EnumSource(StepFault.class)
  void eachStepOfABackupThatRepairsTheLog(StepFault fault) throws Exception {
    TestFolder damaged = released.copyTo(directory.resolve("damaged-" + fault));
    FileFault.CORRUPT.apply(damaged.root.resolve("log/log_56-151"));
    eachStep(
        fault,
        damaged,
        (folder, disk) -> folder.on(disk).backUp(cluster.at(END)),
        (folder, hasSucceeded) -> {
          requireState(folder.restore(FIRST), FIRST);
          requireNextBackup(folder, NEXT, null, FIRST);
        });
  }

  @ParameterizedTest
  @EnumSource(StepFault.class)
  void eachStepOfPruning(StepFault fault) throws Exception {
    // The backups up to 55 and 151 go, with their checkpoint.
    Duration keep = Duration.ofDays(1);
    eachStep(
        fault,
        whole,
        (folder, disk) ->
            new Pruning(new BackupFolder(disk.path(folder.root)))
                .forgetBefore(Long.MAX_VALUE, Long.MAX_VALUE, new FileChecks()),
        (folder, hasSucceeded) -> {
          assertThat(hasSucceeded || fault == StepFault.CRASH).as("needs no space").isTrue();
          requireState(folder.restore(Moment.LATEST), END);
          assertThat(Damage.in(folder.inventory()).sentences()).isEmpty();
          requireNextBackup(folder, LAST, keep, SNAPSHOT);
        });
  }

  /** It succeeds, which takes a replay, and leaves nothing behind that its records do not need. */
  private static void requireNextBackup(TestFolder folder, long end, Duration keep, long first)
      throws IOException {
    folder.backUp(cluster.at(end), keep);

    Inventory inventory = folder.inventory();
    assertThat(Damage.in(inventory).sentences()).isEmpty();
    assertThat(inventory.restorable().toString()).isEqualTo(first + " to " + end);
    BackupFolder layout = new BackupFolder(folder.root);
    Set<String> needed = new HashSet<>(FOREIGN.keySet());
    needed.add("lock");
    for (Path file : new Pruning(layout).filesOf(layout.backups())) {
      needed.add(inventory.relative(file));
    }
    for (BackupRecord backup : layout.backups()) {
      needed.add(inventory.relative(layout.place(backup, BackupFolder.RECORD)));
    }
    assertThat(folder.files().keySet()).containsExactlyInAnyOrderElementsOf(needed);
  }

  @ParameterizedTest
  @EnumSource(StepFault.class)
  void eachStepOfARestore(StepFault fault) throws Exception {
    SortedMap<String, String> before = whole.files();
    Moment moment = new Moment(230, Long.MAX_VALUE);
    eachStep(
        fault,
        whole,
        (folder, disk) ->
            new RestoreTarget(disk.path(folder.root.resolve("restored")))
                .fill(folder.on(disk).restoration(), moment),
        (folder, hasSucceeded) -> {
          Path data = folder.root.resolve("restored");
          List<Path> inside = Directories.inside(data);
          if (inside.stream().anyMatch(file -> file.toString().contains("/.restore-"))) {
            assertThat(fault).isEqualTo(StepFault.CRASH);
            assertThatThrownBy(() -> new RestoreTarget(data)).hasMessageContaining("not finished");
          } else {
            // A crash at the last fsync leaves a complete restore.
            if (hasSucceeded || fault != StepFault.CRASH) {
              assertThat(inside.isEmpty()).as("%s", inside).isNotEqualTo(hasSucceeded);
            }
            if (inside.isEmpty()) {
              new RestoreTarget(data).fill(folder.restoration(), moment);
            }
            assertThat(Identity.in(data.resolve("n1.2"))).isPresent();
            assertThat(data).isDirectoryRecursivelyContaining("glob:**/n1.2/raft/*/sm/*_230/READY");
          }
          Directories.deleteFully(data);
          assertThat(folder.files()).isEqualTo(before);
        });
  }

  /** Runs the procedure on a new copy with one more step each time, until it gets through. */
  private static void eachStep(
      StepFault fault, TestFolder original, Procedure procedure, Aftermath aftermath)
      throws Exception {
    for (int steps = 0; ; steps++) {
      TestFolder folder = copy(original);
      FragileDisk disk = fault.after(steps);
      boolean hasSucceeded = succeeds(procedure, folder, disk);
      try {
        requireForeignFiles(folder);
        if (CHECKED.add(List.of(aftermath.getClass(), outline(folder), hasSucceeded))) {
          aftermath.check(folder, hasSucceeded);
          requireForeignFiles(folder);
        }
      } catch (IOException | AssertionError e) {
        throw new AssertionError(fault + " after " + steps + " steps: " + e.getMessage(), e);
      }
      if (!disk.hasFailed()) {
        assertThat(hasSucceeded).isTrue();
        assertThat(steps).as("steps that can fail").isPositive();
        return;
      }
    }
  }

  private static boolean succeeds(Procedure procedure, TestFolder folder, FragileDisk disk) {
    try {
      procedure.run(folder, disk);
      return true;
    } catch (FragileDisk.KilledError killed) {
      return false;
    } catch (IOException full) {
      assertThat(BackupMain.reason(full, folder.root))
          .contains(FragileDisk.FULL, folder.root.toString());
      return false;
    }
  }

  /**
   * The folder without the contents of work directories, which nothing reads again. Steps that
   * leave the same outline need one check of what follows.
   */
  private static Set<String> outline(TestFolder folder) throws IOException {
    Set<String> outline = new HashSet<>();
    try (Stream<Path> paths = Files.walk(folder.root)) {
      for (Path path : paths.toList()) {
        String name = folder.root.relativize(path).toString();
        String bare = name.replaceFirst("(\\.rialto-work-|\\.restore-).*", "$1");
        outline.add(
            bare.equals(name) && Files.isRegularFile(path) ? name + " " + Files.size(path) : bare);
      }
    }
    return outline;
  }
}
