package io.rialto.node.uptime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.rialto.client.sdk.Commands;
import io.rialto.node.InMemoryTempDir;
import io.rialto.node.NodeCluster;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.raft.apply.Flushes;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes flush after every deposit, and begin a new MANIFEST at every flush. Each test ends
 * with every acknowledged deposit on every node, and with no damage.
 */
@Tag("full")
@Tag("suite-durability")
@Timeout(300)
class RollingManifestsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  @TempDir(factory = InMemoryTempDir.class)
  Path directory;

  /** Guarded by itself, so that no node is flushed while it stops. */
  private final Set<String> flushing = new HashSet<>(ALL);

  private final AtomicLong acknowledgedCents = new AtomicLong();
  private volatile boolean isEnding;
  private NodeCluster cluster;
  private CompletableFuture<Void> load;

  @BeforeEach
  void startUnderLoad() {
    cluster = new NodeCluster(directory, "n1", "n2", "n3");
    cluster.rollManifestsConstantly();
    cluster.addOptions("--log-entries-kept=10", "--log-segment-bytes=4096");
    cluster.startAll();
    cluster.awaitReady();
    load = CompletableFuture.runAsync(this::depositAndFlush, task -> new Thread(task).start());
    awaitDeposits(10);
  }

  private void depositAndFlush() {
    while (!isEnding) {
      assertThat(cluster.execute(Commands.add("alice", 1)).getCode()).isEqualTo(ResultCode.OK);
      acknowledgedCents.incrementAndGet();
      synchronized (flushing) {
        flushing.forEach(id -> Flushes.flush(cluster.node(id)));
      }
    }
  }

  private void awaitDeposits(int more) {
    long wanted = acknowledgedCents.get() + more;
    await().atMost(PATIENCE).until(() -> load.isDone() || acknowledgedCents.get() >= wanted);
  }

  @AfterEach
  void nothingIsLostOrDamaged() {
    try (NodeCluster closing = cluster) {
      isEnding = true;
      load.join();
      Reply last =
          closing.execute(
              Command.newBuilder().setKind(CommandKind.DISPLAY_SUMMARY).setUser("alice").build());
      assertThat(last.getSummary().getCashCents()).isEqualTo(acknowledgedCents.get());
      for (String id : ALL) {
        closing.node(id).machine().whenApplied(last.getLogIndex()).join();
        assertThat(scrub(id).getDamageList()).isEmpty();
      }
      assertThat(ALL.stream().map(id -> hashAt(id, last.getLogIndex())).distinct()).hasSize(1);
      assertThat(closing.halts).isEmpty();
      assertThat(closing.restarts).isEmpty();
    }
  }

  private ByteString hashAt(String id, long index) {
    ByteString hash =
        ClusterGrpc.newBlockingStub(cluster.channel(id))
            .status(StatusRequest.newBuilder().setHashAtLogIndex(index).build())
            .getHashAt();
    assertThat(hash.isEmpty()).isFalse();
    return hash;
  }

  private ScrubReply scrub(String id) {
    return ClusterGrpc.newBlockingStub(cluster.channel(id))
        .scrub(ScrubRequest.getDefaultInstance());
  }

  private Path snapshot(String id) {
    cluster.node(id).storage().takeSnapshot().join();
    return cluster.node(id).storage().publishedSnapshot().orElseThrow().directory();
  }

  private String follower() {
    String leader = cluster.leader();
    return ALL.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  private void stop(String id) {
    synchronized (flushing) {
      flushing.remove(id);
    }
    cluster.stop(id);
  }

  private void start(String id) {
    cluster.start(id);
    cluster.awaitReady();
    synchronized (flushing) {
      flushing.add(id);
    }
  }

  /** So that the node which is down needs a snapshot, whoever leads. */
  private void purgeTheLogOfAllBut(String down) {
    awaitDeposits(100);
    ALL.stream().filter(id -> !id.equals(down)).forEach(this::snapshot);
    awaitDeposits(10);
  }

  private static Path manifestIn(Path database) throws IOException {
    return database.resolve(Files.readString(database.resolve("CURRENT")).strip());
  }

  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[10] ^= 1;
    Files.write(file, bytes);
  }

  private String backup(String... options) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    String[] arguments =
        Stream.concat(
                Stream.of(
                    "backup",
                    directory.resolve("backups").toString(),
                    "--endpoints=" + cluster.endpoint("n1")),
                Stream.of(options))
            .toArray(String[]::new);
    assertThat(BackupMain.commandLine().setOut(writer).setErr(writer).execute(arguments))
        .as("%s", output)
        .isZero();
    return output.toString();
  }

  @Test
  void scrubsFindNoDamageAndIncrementalBackupsContinueEachOther() throws IOException {
    Set<Path> names = new HashSet<>();
    for (int round = 0; round < 4; round++) {
      awaitDeposits(5);
      for (String id : ALL) {
        names.add(manifestIn(snapshot(id)).getFileName());
        assertThat(scrub(id).getDamageList()).isEmpty();
      }
      assertThat(backup()).startsWith("backed up").hasLineCount(1);
    }

    assertThat(names).hasSizeGreaterThanOrEqualTo(4);
    assertThat(backup("--verify")).doesNotContain("known damage");
  }

  @Test
  void aFollowerCatchesUpFromASnapshot() throws IOException {
    String follower = follower();
    Path before = cluster.node(follower).storage().state().directory();
    stop(follower);
    purgeTheLogOfAllBut(follower);

    start(follower);

    assertThat(cluster.node(follower).storage().live().current()).isNotEqualTo(before);
  }

  @Test
  void aDamagedManifestOfASnapshotIsFoundAndRepaired() throws IOException {
    String follower = follower();
    Path manifest = manifestIn(snapshot(follower));
    damage(manifest);

    ScrubReply scrub = scrub(follower);

    assertThat(scrub.getDamageList())
        .singleElement()
        .asString()
        .contains(manifest.getParent().toString());
    assertThat(scrub.getRepaired()).isTrue();
  }

  @Test
  void aDamagedManifestOfTheDatabaseIsRepairedFromTheNodesOwnSnapshot() throws IOException {
    String follower = follower();
    Path database = cluster.node(follower).storage().state().directory();
    stop(follower);
    damage(manifestIn(database));

    assertThat(startAndRepair(follower)).as("rebuilt").isFalse();
  }

  @Test
  void aNodeWhoseManifestsAreAllDamagedIsRebuiltFromTheOthers() throws IOException {
    String follower = follower();
    Path database = cluster.node(follower).storage().state().directory();
    awaitDeposits(100);
    Path snapshots = snapshot(follower).getParent();
    awaitDeposits(10);
    stop(follower);
    purgeTheLogOfAllBut(follower);
    damage(manifestIn(database));
    for (Path snapshot : Directories.inside(snapshots)) {
      damage(manifestIn(snapshot));
    }

    assertThat(startAndRepair(follower)).as("rebuilt").isTrue();
  }

  /** Returns whether the repaired node has got a new log. */
  private boolean startAndRepair(String id) throws IOException {
    Path group = Directories.inside(cluster.directoryOf(id).resolve("raft")).get(0);
    Path witness = Files.createFile(group.resolve("witness"));
    assertThatThrownBy(() -> cluster.start(id)).matches(Corruption::caused);
    assertThat(cluster.restarts).containsOnlyKeys(id);
    // A process would have restarted before it could halt.
    cluster.halts.removeIf(halt -> halt.startsWith(id + ": STORE"));
    cluster.stop(id);
    start(id);
    await()
        .atMost(PATIENCE)
        .until(() -> Files.notExists(cluster.directoryOf(id).resolve("before-repair")));
    return Files.notExists(witness);
  }
}
