package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import io.rialto.node.lifecycle.DataDirectory;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.repair.ProcessRestart;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.cluster.MemberMove;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The wildcard stands for an address beyond loopback, since every host can bind it. */
class UnprotectedStartTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String BEYOND = "0.0.0.0";

  private final List<Integer> ports = FreePorts.next(2);

  @TempDir private Path work;

  private String addresses(String raftHost, String serviceHost) {
    return raftHost + ":" + ports.get(0) + "/" + serviceHost + ":" + ports.get(1);
  }

  private String members(String host) {
    return "--members=n1=" + addresses(host, host);
  }

  private Membership claim(String... options) throws Exception {
    Stream<String> usual =
        Stream.of(
            "--id=n1", "--bootstrap", "--data=" + work.resolve("n1"), "--disk-free-percent-min=0");
    NodeConfig config =
        NodeCluster.config(
            Stream.concat(usual, Stream.of(options)),
            new HostedTrading(MachineLimits.standard()),
            NodeHooks.NONE);
    try (Closer resources = Closer.create()) {
      return DataDirectory.claim(config, new ProcessRestart(), resources).membership();
    }
  }

  private void assertRefused(String source, String... options) {
    assertThatThrownBy(() -> claim(options))
        .isInstanceOfSatisfying(
            StartException.class, e -> assertThat(e.code()).isEqualTo(ExitCode.USAGE))
        .hasMessageStartingWith(source)
        .hasMessageContainingAll("beyond loopback", "--tls", "--open", "RIALTO_OPEN=true");
  }

  @ParameterizedTest
  @CsvSource({BEYOND + "," + LOOPBACK, LOOPBACK + "," + BEYOND})
  void eitherPortBeyondLoopbackIsRefusedBeforeAnythingIsWritten(String raft, String service) {
    assertRefused("--members", "--members=n1=" + addresses(raft, service));
    assertRefused("--listen", members(LOOPBACK), "--listen=" + addresses(raft, service));

    assertThat(work).isEmptyDirectory();
  }

  @Test
  void tlsOrOpenLetsANodeListenBeyondLoopback() throws Exception {
    String tls = "--tls=" + new TestCa(work).issue(BEYOND);

    assertThat(claim(members(BEYOND), "--open").listening().raft().host()).isEqualTo(BEYOND);
    assertThat(claim(members(BEYOND), tls).listening().raft().host()).isEqualTo(BEYOND);
  }

  @Test
  void onlyTheBoundAddressesCount() throws Exception {
    Membership behindATunnel = claim(members(BEYOND), "--listen=" + addresses(LOOPBACK, LOOPBACK));

    assertThat(behindATunnel.listening().raft().host()).isEqualTo(LOOPBACK);
  }

  @Test
  void aRecordedMoveBeyondLoopbackIsRefusedThoughTheOptionsNameLoopback() throws Exception {
    Member moved = Member.parseAll("n1=" + addresses(BEYOND, BEYOND)).getFirst();
    MemberMove move =
        MemberMove.newBuilder().setClusterId("rialto").setMember(moved.toProto()).build();
    claim(members(LOOPBACK)).moves().learn(List.of(move));

    assertRefused("the recorded move of n1", members(LOOPBACK));
    assertThat(claim(members(LOOPBACK), "--open").listening()).isEqualTo(moved);
  }
}
