package io.rialto.node.raft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.TestCa;
import io.rialto.node.cluster.join.JoinQuestion;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.transport.Origin;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.MembershipGrpc;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A node's two ports with one CA in both CA files. A caller that passes gets UNIMPLEMENTED. */
@Tag("full")
class PeerAuthenticationTest {
  private static final String HERE = "127.0.0.1";
  private static final List<Member> N4 = Member.parseAll("n4=n4.example:1/n4.example:2");

  @TempDir private Path work;
  private final Membership membership =
      new Membership("c", "n1", Member.parseAll("n1=127.0.0.1:1/127.0.0.1:2"));
  private TestCa ca;
  private Transport node;
  private Transport newcomer;

  @BeforeEach
  void issue() throws Exception {
    ca = new TestCa(work);
    node = ca.transport(HERE);
    node.trackMembers(membership, List.of("proxy.example:3"));
    newcomer = ca.transport("n4.example");
  }

  @Test
  void theRaftPortTakesTheHostsOfMembersAndProxiesOnly() throws Exception {
    Duration timeout = Duration.ofMillis(100);
    RaftSettings settings =
        new RaftSettings(
            timeout, timeout.multipliedBy(2), 0, 2_048, UpkeepSettings.standard(), node);
    try (InProcessCluster lone =
        InProcessCluster.lone(
            work.resolve("data"), settings, new HostedTrading(MachineLimits.standard()))) {
      String port = lone.only().division().getPeer().getAddress();

      assertThat(call(node, port)).isEqualTo(Status.Code.UNIMPLEMENTED);
      assertThat(call(ca.transport("proxy.example"), port)).isEqualTo(Status.Code.UNIMPLEMENTED);
      assertThat(call(newcomer, port)).isEqualTo(Status.Code.UNAVAILABLE);
      membership.setListeners(N4);
      assertThat(call(newcomer, port)).isEqualTo(Status.Code.UNIMPLEMENTED);
    }
  }

  @Test
  void aNewcomerIsToldTheOptionAndItsOpenConnectionCountsOnceItIsKnown() throws Exception {
    Server server =
        node.serving(new InetSocketAddress(HERE, 0))
            .addService(new MembershipGrpc.MembershipImplBase() {})
            .intercept(nodesOnly())
            .build()
            .start();
    String port = HERE + ":" + server.getPort();
    ManagedChannel channel = newcomer.to(port).build();
    try {
      NodeOptions options =
          CommandLine.populateCommand(new NodeOptions(), "--data=" + work, "--join=" + port);
      JoinQuestion question = new JoinQuestion(options, newcomer);
      assertThatThrownBy(() -> question.ask(Optional.empty(), Optional.empty(), Optional.empty()))
          .hasMessageContainingAll("n4.example", "--peer-hosts");
      assertThat(call(channel)).isEqualTo(Status.Code.PERMISSION_DENIED);
      membership.setListeners(N4);
      assertThat(call(channel)).isEqualTo(Status.Code.UNIMPLEMENTED);
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  private ServerInterceptor nodesOnly() {
    return new ServerInterceptor() {
      @Override
      public <Q, R> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (node.mayBeNode(Origin.of(call))) {
          return next.startCall(call, headers);
        }
        call.close(node.notANode(Origin.of(call)), new Metadata());
        return new ServerCall.Listener<>() {};
      }
    };
  }

  private static Status.Code call(Transport caller, String port) {
    ManagedChannel channel = caller.to(port).build();
    try {
      return call(channel);
    } finally {
      channel.shutdownNow();
    }
  }

  private static Status.Code call(ManagedChannel channel) {
    try {
      MembershipGrpc.newBlockingStub(channel)
          .withDeadlineAfter(30, TimeUnit.SECONDS)
          .introduce(IntroduceRequest.getDefaultInstance());
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }
}
