package io.rialto.node.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.rialto.node.FreePorts;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Identity;
import io.rialto.node.lifecycle.DataDirectory;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.repair.ProcessRestart;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.Introduction;
import io.rialto.proto.cluster.MembershipGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a joining node stores. The member that it asks offers no ids, like one of 0.4.0. */
class JoinStartTest {
  private static final String HERE = "127.0.0.1";

  private final String address =
      HERE + ":" + FreePorts.next() + "/" + HERE + ":" + FreePorts.next();
  private final Member first =
      Member.parseReachable(
          "n1", HERE + ":" + FreePorts.next() + "/" + HERE + ":" + FreePorts.next());

  private volatile List<Member> replicas = List.of();

  @TempDir private Path work;
  private Path directory;
  private Server member;

  @BeforeEach
  void nameDirectory() {
    directory = work.resolve("data");
  }

  @AfterEach
  void stop() {
    member.shutdownNow();
  }

  private void serve(Transport transport) throws IOException {
    member =
        transport
            .serving(new InetSocketAddress(HERE, first.service().port()))
            .addService(
                new MembershipGrpc.MembershipImplBase() {
                  @Override
                  public void introduce(
                      IntroduceRequest request, StreamObserver<Introduction> replies) {
                    replies.onNext(
                        Introduction.newBuilder()
                            .setClusterId("c")
                            .addMembers(first.toProto())
                            .addAllReadReplicas(replicas.stream().map(Member::toProto).toList())
                            .build());
                    replies.onCompleted();
                  }
                })
            .build()
            .start();
  }

  private Member claim(String... options) throws Exception {
    Stream<String> usual =
        Stream.of("--data=" + directory, "--join=" + first.service(), "--disk-free-percent-min=0");
    NodeConfig config =
        NodeCluster.config(
            Stream.concat(usual, Stream.of(options)),
            new HostedTrading(MachineLimits.standard()),
            NodeHooks.NONE);
    try (Closer resources = Closer.create()) {
      Member self =
          DataDirectory.claim(config, new ProcessRestart(), resources).membership().self();
      assertThat(Identity.in(directory).orElseThrow().nodeId()).isEqualTo(self.id());
      assertThat(JoinRecord.in(directory).orElseThrow().self()).isEqualTo(self);
      return self;
    }
  }

  private void assertRefused(String words, String... options) {
    assertThatThrownBy(() -> claim(options))
        .isInstanceOfSatisfying(
            StartException.class, e -> assertThat(e.code()).isEqualTo(ExitCode.ADDRESS))
        .hasMessageContaining(words);
  }

  private void refuseId(String id) {
    DirectoryMark.joining(directory).set("the leader has refused the id " + id);
  }

  @Test
  void withTlsANodeAdvertisesANameOfItsCertificateOrStoresNothing() throws Exception {
    TestCa ca = new TestCa(work);
    serve(ca.transport(HERE));
    String named = "--tls=" + ca.issue("localhost");

    assertRefused("Give --address", "--tls=" + ca.issue("127.0.0.9"));
    assertRefused("certificate is for localhost", named, "--address=" + address);
    assertRefused("--tls");
    Path otherCa = Files.createDirectory(work.resolve("other"));
    assertRefused("TLS failed", "--tls=" + new TestCa(otherCa).issue(HERE));
    assertThat(directory).doesNotExist();

    assertThat(claim(named).raft().host()).isEqualTo("localhost");
    assertRefused("--move-to: the members would refuse " + HERE, named, "--move-to=" + address);
  }

  @Test
  void withListenTheDefaultAddressHasThosePorts() throws Exception {
    serve(Transport.plainText());

    assertThat(claim("--listen=" + address).addresses()).isEqualTo(address);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aStartCompletesWhatAKillHasLeftAfterSomeWrites(int writes) throws Exception {
    serve(Transport.plainText());
    Files.createDirectory(directory);
    new JoinMark(directory).begin();
    if (writes >= 2) {
      Identity.claim(directory, "c", "n5", true);
    }
    if (writes >= 3) {
      keep("n5");
      refuseId("n5");
    }
    if (writes >= 4) {
      keep("n6");
    }

    assertThat(claim("--address=" + address).id()).isEqualTo(writes < 3 ? "n2" : "n6");
  }

  @Test
  void aReadReplicaThatHasMissedItsAdmissionKeepsItsId() throws Exception {
    serve(Transport.plainText());
    Member self = claim("--read-replica", "--address=" + address);
    replicas = List.of(self);

    assertRefused(
        "read replica n2 at " + address,
        "--read-replica",
        "--address=" + HERE + ":1/" + HERE + ":2");

    assertThat(claim("--read-replica", "--address=" + address)).isEqualTo(self);
  }

  private void keep(String id) throws IOException {
    Member self = Member.parseReachable(id, address);
    new JoinRecord("c", self, List.of(first), List.of(), List.of(), false).keep(directory);
  }

  @Test
  void aNodeThatHasStoredEntriesKeepsItsIdEvenIfItLosesThem() throws Exception {
    serve(Transport.plainText());
    Member self = claim("--address=" + address);
    refuseId(self.id());
    Path group = StoredReplica.group(directory, "c");
    Path log = Files.createDirectories(DataFile.LOG.inGroup(group));
    Files.writeString(DataFile.VOTE.inGroup(group), "term=1\n");
    Path segment = Files.createFile(log.resolve("log_inprogress_0"));

    assertThat(claim("--address=" + address)).isEqualTo(self);
    Files.delete(segment);

    assertThat(claim("--address=" + address)).isEqualTo(self);
    assertRefused("--move-to", "--address=" + HERE + ":1/" + HERE + ":2");
  }
}
