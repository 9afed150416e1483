package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.OwnCluster;
import io.rialto.node.raft.noop.NoopMachine;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aServerThatLeavesTheAnswerToRatisAsVersion020DoesIsIdentified(boolean leads)
      throws Exception {
    Member.Address address = new Member.Address("127.0.0.1", FreePorts.next());
    List<RaftPeer> voters = new ArrayList<>(List.of(peer("n1", address.port())));
    if (!leads) {
      voters.add(peer("n2", FreePorts.next()));
    }
    RaftGroup group = RaftGroup.valueOf(StoredReplica.groupId("test"), voters);
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(work.toFile()));
    GrpcConfigKeys.Server.setHost(properties, address.host());
    GrpcConfigKeys.Server.setPort(properties, address.port());
    try (RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf("n1"))
            .setGroup(group)
            .setStateMachine(new NoopMachine())
            .setProperties(properties)
            .build()) {
      server.start();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> server.getDivision(group.getGroupId()).getInfo().isLeader() == leads);

      assertIdentifies(address);
    }
  }

  private static RaftPeer peer(String id, int port) {
    return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
  }

  private void assertIdentifies(Member.Address n1) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(check("test", "n1", n1)).isEmpty());
    assertThat(check("test", "n2", n1)).contains("n1 answers there");
    assertThat(check("other", "n1", n1)).contains("n1 of another cluster answers there");
  }

  private Optional<String> check(String cluster, String peer, Member.Address address) {
    RaftGroupMemberId self =
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n3"), StoredReplica.groupId(cluster));
    try (PeerProbe probe =
        new PeerProbe(self, new OwnCluster(cluster), peer, address.toString(), tls)) {
      return probe.check();
    }
  }
}
