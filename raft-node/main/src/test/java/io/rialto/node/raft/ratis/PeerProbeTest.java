package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.member.Member;
import io.rialto.node.member.OwnCluster;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.RefusedPeer;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerProbeTest {
  @TempDir private Path work;
  private GrpcTlsConfig tls;

  @Test
  void onlyTheRightMembersRaftPortPassesWithMutualTls() throws Exception {
    Path folder = new TestCa(work).issue("127.0.0.1");
    NodeCertificates own = NodeCertificates.of(new TlsFolder(folder));
    // As in release 0.3.0, this side uses BoringSSL where it loads. The node uses the JDK's TLS.
    tls = new GrpcTlsConfig(own.keyManager(), own.trustManager(), true);
    try (NodeCluster cluster = new NodeCluster(work, "n1")) {
      Member node = cluster.members().get(0);
      assertThat(check("test", "n1", node.raft())).contains("connection refused");
      cluster.useTls(folder);
      cluster.startAll();
      cluster.awaitReady();

      assertIdentifies(node.raft());
      assertThat(check("test", "n1", node.service()))
          .contains("it is not a Raft port, and may be a client port");
      tls = null;
      assertThat(check("test", "n1", node.raft())).isPresent();
    }
  }

  @Test
  @SuppressWarnings("try") // Closing the probe makes its next check open a new connection.
  void aNewConnectionChecksThePeerAgainstAReloadedCa() throws Exception {
    Path next = issueFromNewCa("next");
    Path folder = issueFromNewCa("old");
    NodeCertificates own = NodeCertificates.of(new TlsFolder(folder));
    tls = RaftTls.mutual(own.keyManager(), own.trustManager());
    try (NodeCluster cluster = new NodeCluster(work, "n1");
        PeerProbe probe = probe("test", "n1", cluster.members().get(0).raft())) {
      Files.move(folder, work.resolve("of-n1"));
      cluster.useTls(work.resolve("of-n1"));
      cluster.startAll();
      cluster.awaitReady();
      await().atMost(Duration.ofMinutes(1)).until(() -> probe.check().isEmpty());

      Files.move(next, folder);
      own.reload(List.of());
      probe.close();

      assertThat(probe.check())
          .contains("its certificate is from a CA that nodes-ca.crt lacks (CN=Root)");
    }
  }

  @Tag("full")
  @Test
  void aNodesStatusNamesTheMemberWhoseCertificateItRefuses() throws Exception {
    Path own = issueFromNewCa("own");
    NodeCertificates other = NodeCertificates.of(new TlsFolder(issueFromNewCa("other")));
    try (NodeCluster cluster = new NodeCluster(work, "n1", "n2", "n3")) {
      cluster.useTls(own);
      cluster.startAll();
      cluster.awaitReady();
      cluster.stop("n3");
      Member.Address n3 = cluster.members().get(2).raft();
      Server impostor =
          Transport.secured(other)
              .serving(new InetSocketAddress(n3.host(), n3.port()))
              .build()
              .start();
      RefusedPeer expected =
          RefusedPeer.newBuilder()
              .setNodeId("n3")
              .setPeer(n3.toString())
              .setReason("its certificate is from a CA that nodes-ca.crt lacks (CN=Root)")
              .build();
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(
                () -> assertThat(cluster.status("n1").getRefusedPeersList()).contains(expected));
      } finally {
        impostor.shutdownNow();
      }
    }
  }

  private Path issueFromNewCa(String name) throws Exception {
    return new TestCa(Files.createDirectory(work.resolve(name))).issue("127.0.0.1");
  }

  private void assertIdentifies(Member.Address n1) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(check("test", "n1", n1)).isEmpty());
    assertThat(check("test", "n2", n1)).contains("n1 answers there");
    assertThat(check("other", "n1", n1)).contains("n1 of another cluster answers there");
  }

  private Optional<String> check(String cluster, String peer, Member.Address address) {
    try (PeerProbe probe = probe(cluster, peer, address)) {
      return probe.check();
    }
  }

  private PeerProbe probe(String cluster, String peer, Member.Address address) {
    RaftGroupMemberId self =
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n3"), StoredReplica.groupId(cluster));
    return new PeerProbe(self, new OwnCluster(cluster), peer, address.toString(), tls);
  }
}
