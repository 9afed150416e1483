package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.ClusterReport;
import io.rialto.admin.cluster.LocalMoves;
import io.rialto.admin.cluster.MemberChanges;
import io.rialto.admin.cluster.NodeAddresses;
import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code cluster move --keep-data} in a local cluster. */
@Tag("full")
@Tag("extended")
class LocalMovesIT {
  private Path folder;
  private ProcessCluster cluster;
  private long cents;

  private void start(int voters) throws IOException, InterruptedException {
    folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "moves-");
    cluster =
        ProcessCluster.create(
            new ClusterPlan(folder, folder, voters, 0, 1, true), BuiltPrograms.find(), line -> {});
    cluster.startNodes();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.stopByForce();
  }

  private void move(String id) throws IOException, InterruptedException {
    ClusterFile.Node before = cluster.file().node(id);
    new LocalMoves(cluster, line -> {}).move(id, Optional.empty());
    ClusterFile.Node after = ClusterFile.load(folder).node(id);
    assertThat(after.raftEndpoint()).isNotEqualTo(before.raftEndpoint());
    assertThat(after.data()).isEqualTo(before.data());
    assertServes();
  }

  private void assertServes() throws InterruptedException {
    try (Deposits deposits = new Deposits(cluster.file().endpoints())) {
      deposits.awaitMore();
      cents += deposits.finish();
    }
    assertThat(Deposits.cash(cluster.file().endpoints())).isEqualTo(cents);
    assertThat(ClusterReport.of(cluster).warnings()).isEmpty();
  }

  /** Leaves what a command does that is killed once it has written the file. */
  private void interruptMove(String id) throws IOException {
    List<String> free = Ports.free(2).stream().map(Programs::loopback).toList();
    ClusterFile.Node node = cluster.file().node(id);
    cluster.terminate(id);
    cluster
        .file()
        .withNode(new ClusterFile.Node(id, free.get(0), free.get(1), 0, node.log(), node.data()))
        .save(folder);
    cluster = ProcessCluster.open(folder, BuiltPrograms.find(), line -> {});
  }

  private void restart(String id) throws IOException {
    cluster.terminate(id);
    cluster.launch(id);
  }

  private void finishMove(String id) throws IOException, InterruptedException {
    String endpoint = cluster.file().node(id).endpoint();
    new LocalMoves(cluster, line -> {}).move(id, Optional.empty());
    assertThat(cluster.file().node(id).endpoint()).isEqualTo(endpoint);
    assertServes();
  }

  @Test
  void oneVoterTwoVotersAndAReadReplicaMove() throws IOException, InterruptedException {
    start(1);
    move("n1");
    new MemberChanges(cluster).addReadReplica("r1", Optional.empty());
    move("r1");
    cluster.terminate("r1");
    cluster.launch("r1");
    cluster.awaitReady("r1");
    new MemberChanges(cluster).remove("r1", true);

    new MemberChanges(cluster).add("n2", Optional.empty());
    move("n2");
    move("n1");

    interruptMove("n2");
    cluster.launch("n2");
    restart("n1");
    finishMove("n2");
  }

  @Test
  void anInterruptedMoveIsFinishedAlsoAfterARestartOfAll()
      throws IOException, InterruptedException {
    start(3);
    ClusterFile.Node other = cluster.file().node("n1");
    Optional<NodeAddresses> taken =
        Optional.of(new NodeAddresses(other.raftEndpoint(), other.endpoint()));
    assertThatThrownBy(() -> new LocalMoves(cluster, line -> {}).move("n2", taken))
        .hasMessageContaining("nothing was changed");
    move("n2");

    interruptMove("n2");
    finishMove("n2");

    interruptMove("n2");
    cluster.kill("n1");
    cluster.kill("n3");
    cluster.startNodes();
    restart("n1");
    restart("n3");
    finishMove("n2");
  }
}
