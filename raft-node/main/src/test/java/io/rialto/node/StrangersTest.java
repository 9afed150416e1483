package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.cluster.bootstrap.PeerClient;
import io.rialto.node.directory.DataFile;
import io.rialto.node.member.OwnCluster;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Directories;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.HashReportRequest;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.cluster.ReadReplicaRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole node knows of its incarnation, and refuses on its client port. */
@Tag("P1")
@Tag("full")
class StrangersTest {
  private static NodeCluster cluster;
  private static long incarnation;

  @BeforeAll
  static void found(@TempDir(factory = InMemoryTempDir.class) Path work) {
    cluster = new NodeCluster(work, "n1");
    cluster.startAll();
    cluster.awaitReady();
    incarnation = cluster.status("n1").getClusterLife();
  }

  @AfterAll
  static void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aStrangerGetsNoBarrierForARebuildAndReportsNoHash() throws IOException {
    OwnCluster other = new OwnCluster(cluster.clusterId());
    other.applied(1, incarnation + 1);
    PeerClient stranger = new PeerClient(Transport.plainText().within(other));
    Channel channel = stranger.channel(cluster.members().get(0));
    try {
      assertThat(Barrier.commit(channel, other)).isEmpty();
      assertThat(other.strangers().orElseThrow()).contains("another cluster than that of n1");
      assertThatThrownBy(
              () ->
                  PeersGrpc.newBlockingStub(channel)
                      .reportHash(HashReportRequest.getDefaultInstance()))
          .hasMessageContaining("a node of another cluster");
    } finally {
      stranger.disconnect();
    }
  }

  @Test
  void anotherClustersReadReplicaIsNotToldThatItWasRemoved() {
    ReadReplicaRequest.Builder request =
        ReadReplicaRequest.newBuilder().setClusterId(cluster.clusterId());
    request
        .getReplicaBuilder()
        .setNodeId("n4")
        .setRaftEndpoint("127.0.0.1:1")
        .setEndpoint("127.0.0.1:2");
    request.getAdmissionBuilder().setClusterLife(incarnation + 1).setLogIndex(1);

    assertThatThrownBy(
            () ->
                MembershipGrpc.newBlockingStub(cluster.channel("n1"))
                    .joinAsReadReplica(request.build()))
        .hasMessageContaining("n4 is a read replica of another cluster");
  }

  @Test
  void theRecordThatARollbackDeletesIsBackBeforeRatisStartsAndStays() throws IOException {
    Path directory = cluster.directoryOf("n1");
    Path record = DataFile.INCARNATION.inGroup(StoredReplica.group(directory, cluster.clusterId()));
    cluster.stop("n1");
    Files.delete(record);
    Directories.deleteFully(DataFile.LIVE.in(directory));

    cluster.open("n1");
    byte[] rewritten = Files.readAllBytes(record);
    cluster.launch("n1");
    cluster.awaitReady();

    assertThat(record).hasBinaryContent(rewritten);
    assertThat(cluster.status("n1").getIncarnation()).isEqualTo(incarnation);
  }
}
