package io.rialto.chaos.node;

import static io.rialto.chaos.node.HealthPages.awaitReason;
import static io.rialto.chaos.node.HealthPages.readyReasons;
import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.rialto.chaos.promises.TrialCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a supervisor sees of real processes, over HTTP and over gRPC, in each state of a node. */
@Tag("P7")
@Tag("full")
class HealthStatesIT {
  private static final String[] FREQUENT_SNAPSHOTS = {
    "--snapshot-entries=20", "--log-entries-kept=0", "--log-segment-bytes=2048"
  };

  private TrialCluster cluster;

  @AfterEach
  void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void oneOfThreeIsNotReadyUntilAnotherComesAndAllAreOnceAllAreThere() throws Exception {
    cluster = TrialCluster.create("health", 3);
    cluster.launch("n1", "--without=n2,n3");
    awaitReason(cluster, "n1", "no leader is known");
    awaitLiveButNotServing("n1");

    cluster.launch("n2", "--without=n3");
    awaitServing("n1");
    awaitServing("n2");
    cluster.launch("n3");
    awaitServing("n3");
  }

  @Test
  void aNodeWhoseDiskIsLowIsNotReadyAndTheClusterGoesOn() throws Exception {
    cluster = TrialCluster.create("health", 3);
    cluster.launch("n1");
    cluster.launch("n2");
    // Relative to what is free: below an eighth of the threshold the node would refuse to start.
    long thresholdBytes = 2 * Files.getFileStore(cluster.directory()).getUsableSpace();
    cluster.launch("n3", "--disk-free-percent-min=100", "--disk-free-bytes-min=" + thresholdBytes);

    awaitReason(cluster, "n3", "the disk is nearly full");
    awaitLiveButNotServing("n3");
    awaitServing("n1");
    cluster.deposit("n1");
    cluster.deposit("n3");
  }

  @Test
  void aNewLeaderIsNotReadyBeforeItHasAppliedAnEntryOfItsOwnTerm() throws Exception {
    cluster = TrialCluster.create("health", 3);
    FaultyDisk disk = FaultyDisk.in(cluster);
    disk.concern("/current/log_");
    cluster.launchAll();
    cluster.deposit("n1");
    String leader = cluster.leader();
    List<String> others = cluster.nodes().stream().filter(id -> !id.equals(leader)).toList();
    for (String other : others) {
      disk.slow(other);
    }

    cluster.kill(leader);

    soon()
        .pollInterval(Duration.ofMillis(20))
        .until(
            () ->
                readyReasons(cluster, others.get(0)).contains("elected, but")
                    || readyReasons(cluster, others.get(1)).contains("elected, but"));
    for (String other : others) {
      disk.heal(other);
    }
    awaitServing(others.get(0));
    awaitServing(others.get(1));
  }

  @Test
  void aNodeThatInstallsASnapshotIsNotReadyUntilItHasIt() throws Exception {
    cluster = TrialCluster.create("health", 3, FREQUENT_SNAPSHOTS);
    FaultyDisk disk = FaultyDisk.in(cluster);
    disk.concern("/sm/");
    cluster.launch("n1", "--without=n3");
    cluster.launch("n2", "--without=n3");
    while (!isPurged()) {
      cluster.deposit("n1");
    }
    disk.slow("n3");

    cluster.launch("n3");

    awaitReason(cluster, "n3", "a snapshot is being installed");
    awaitLiveButNotServing("n3");
    disk.heal("n3");
    awaitServing("n3");
  }

  /** Whether a new node can only be brought up by a snapshot. */
  private boolean isPurged() throws IOException {
    for (String node : List.of("n1", "n2")) {
      try (Stream<Path> files = Files.walk(cluster.directory().resolve(node).resolve("raft"))) {
        List<String> names = files.map(file -> file.getFileName().toString()).toList();
        if (!names.contains("READY")
            || names.stream().anyMatch(name -> name.matches("log_(inprogress_)?0(-.*)?"))) {
          return false;
        }
      } catch (NoSuchFileException | UncheckedIOException movedMeanwhile) {
        return false;
      }
    }
    return true;
  }

  /** HTTP answers first, gRPC once the engine has started. */
  private void awaitLiveButNotServing(String node) throws IOException, InterruptedException {
    assertThat(soon().until(() -> grpcHealth(node), any -> true))
        .isEqualTo(ServingStatus.NOT_SERVING);
    assertThat(HealthPages.get(cluster, node, "live").statusCode()).isEqualTo(200);
    assertThat(HealthPages.get(cluster, node, "ready").statusCode()).isEqualTo(503);
  }

  private void awaitServing(String node) {
    soon()
        .ignoreExceptions()
        .until(
            () ->
                grpcHealth(node) == ServingStatus.SERVING
                    && HealthPages.get(cluster, node, "ready").statusCode() == 200);
  }

  private ServingStatus grpcHealth(String node) {
    return cluster
        .node(node)
        .service(HealthGrpc::newBlockingStub)
        .check(HealthCheckRequest.getDefaultInstance())
        .getStatus();
  }
}
