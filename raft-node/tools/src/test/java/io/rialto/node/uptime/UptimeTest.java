package io.rialto.node.uptime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Resources;
import io.rialto.client.sdk.Commands;
import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.raft.apply.Flushes;
import io.rialto.node.raft.server.NodeStorage;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.subprocess.ParentWatch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a node through the flushes and snapshots of a long uptime, beside scrubs and a backup
 * service, and prints what both processes hold at the start, in the middle and at the end. Each
 * flush has one deposit, so the SSTs grow with the audit log; nothing else may.
 */
@Tag("full")
class UptimeTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int WARM_UP_SNAPSHOTS = 25;
  private static final int SNAPSHOTS_PER_SCRUB = 25;

  /**
   * The snapshots of 15 minutes on a busy node. Older ones are backdated, so that it deletes them.
   */
  private static final int YOUNG_SNAPSHOTS = 20;

  @TempDir Path directory;

  private final int healthPort = FreePorts.next();
  private final Deque<Path> young = new ArrayDeque<>();
  private final List<Long> snapshotMicros = new ArrayList<>();
  private NodeCluster cluster;
  private Process backupService;

  @BeforeEach
  void start() throws IOException {
    cluster = new NodeCluster(directory, "n1");
    // The log reaches its steady size during the warm-up.
    cluster.addOptions(
        "--health=127.0.0.1:" + healthPort, "--log-entries-kept=100", "--log-segment-bytes=65536");
    cluster.startAll();
    cluster.awaitReady();
    backupService =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                ParentWatch.JVM_OPTION,
                "-Xms64m",
                "-Xmx64m",
                "-XX:+AlwaysPreTouch",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                BackupMain.class.getName(),
                "backup",
                directory.resolve("backups").toString(),
                "--every=10s",
                "--keep=1m",
                "--endpoints=" + cluster.endpoint("n1"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("backup.log").toFile())
            .start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    backupService.destroyForcibly().waitFor();
    cluster.close();
  }

  @Test
  @Tag("suite-durability")
  void aHundredSnapshotsLeaveNothingBehind() throws Exception {
    run(100, 2);
  }

  @Test
  @Tag("extended")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void twentyThousandFlushesAndFiveHundredSnapshotsLeaveNothingBehind() throws Exception {
    run(500, 40);
  }

  private void run(int snapshots, int flushesEach) throws Exception {
    work(WARM_UP_SNAPSHOTS, flushesEach);
    Footprint start = measure();
    work(snapshots / 2, flushesEach);
    Footprint middle = measure();
    work(snapshots / 2, flushesEach);
    Footprint end = measure();

    Set<String> names = new TreeSet<>(start.names());
    names.addAll(end.names());
    names.forEach(
        name ->
            System.out.printf(
                "%-36s %,14d %,14d %,14d%n",
                name, start.get(name), middle.get(name), end.get(name)));
    assertThat(cluster.halts).isEmpty();
    assertThat(cluster.restarts).isEmpty();
    assertThat(backupLog()).noneMatch(line -> line.matches(".*(none was taken|lost|damage).*"));
    // The last record may cross the limit.
    assertThat(end.get("live MANIFEST bytes")).isLessThan((1 << 20) + 10_000);
    assertGrowth(start, end, "copied MANIFEST files", 3);
    assertGrowth(start, end, "OPTIONS files", 3);
    assertGrowth(start, end, "LOG files", 1);
    assertGrowth(start, end, "Raft log files", 5);
    assertGrowth(start, end, "other files", 10);
    assertGrowth(start, end, "metric series", 0);
    assertGrowth(start, end, "node heap bytes", 8 << 20);
    for (String process : List.of("node", "backup service")) {
      assertGrowth(start, end, process + " descriptors", 30);
      assertGrowth(start, end, process + " threads", 15);
      // A RocksDB cache that is never closed keeps megabytes of it, however little is resident.
      assertGrowth(start, end, process + " address space bytes", 1L << 30);
    }
  }

  private static void assertGrowth(Footprint start, Footprint end, String name, long growthMax) {
    assertThat(start.get(name)).as(name).isPositive();
    assertThat(end.get(name) - start.get(name)).as(name).isLessThanOrEqualTo(growthMax);
  }

  private void work(int snapshots, int flushesEach) throws Exception {
    NodeStorage storage = cluster.node("n1").storage();
    for (int snapshot = 1; snapshot <= snapshots; snapshot++) {
      for (int flush = 0; flush < flushesEach; flush++) {
        deposit();
        Flushes.flush(cluster.node("n1"));
      }
      long begun = System.nanoTime();
      storage.takeSnapshot().join();
      snapshotMicros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun));
      young.add(storage.publishedSnapshot().orElseThrow().directory());
      if (young.size() > YOUNG_SNAPSHOTS) {
        Files.setLastModifiedTime(young.remove().resolve("READY"), FileTime.fromMillis(0));
      }
      if (snapshot % SNAPSHOTS_PER_SCRUB == 0) {
        assertThat(
                ClusterGrpc.newBlockingStub(cluster.channel("n1"))
                    .scrub(ScrubRequest.getDefaultInstance())
                    .getDamageList())
            .isEmpty();
      }
      cluster.applied.clear();
    }
  }

  private void deposit() throws Exception {
    ExecuteRequest request =
        ExecuteRequest.newBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setCommand(Commands.add("alice", 1_00))
            .build();
    assertThat(cluster.futures("n1").execute(request).get().getCode()).isEqualTo(ResultCode.OK);
  }

  /** Right after a backup, so that none is in flight. */
  private Footprint measure() throws IOException {
    long before = backups();
    await().atMost(PATIENCE).until(() -> backups() > before);
    Footprint now = new Footprint();
    now.put("backups", backups());
    now.addProcess("backup service", backupService.toHandle());
    now.addFiles(cluster.directoryOf("n1"));
    URI metrics = URI.create("http://127.0.0.1:" + healthPort + "/metrics");
    now.put(
        "metric series",
        Resources.readLines(metrics.toURL(), StandardCharsets.UTF_8).stream()
            .filter(line -> !line.startsWith("#") && !line.startsWith("jvm_gc_"))
            .count());
    ManagementFactory.getMemoryMXBean().gc();
    now.put("node heap bytes", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    now.addProcess("node", ProcessHandle.current());
    // RocksDB fills its cache up to a limit, and charges the memtables to it.
    now.put(
        "node block cache bytes", cluster.node("n1").monitor().storeFigures().blockCacheBytes());
    List<Long> latest = snapshotMicros.subList(snapshotMicros.size() - 15, snapshotMicros.size());
    now.put("snapshot median microseconds", latest.stream().sorted().toList().get(7));
    return now;
  }

  private long backups() throws IOException {
    return backupLog().stream().filter(line -> line.startsWith("backed up")).count();
  }

  private List<String> backupLog() throws IOException {
    return Files.readAllLines(directory.resolve("backup.log"));
  }
}
