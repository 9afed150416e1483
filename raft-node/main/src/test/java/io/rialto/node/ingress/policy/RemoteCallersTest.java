package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.policy.Callers.access;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.ingress.TestNode;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers from other hosts, at a leader and a follower with TLS and without authentication. */
class RemoteCallersTest {
  private static final ExecuteRequest DEPOSIT =
      ExecuteRequest.newBuilder().setCommand(TestNode.add("alice", 1)).build();

  private static final List<ManagedChannel> CONNECTIONS = new ArrayList<>();
  private static NodeCluster cluster;
  private static Path withoutCertificate;
  private static Path ofNodesCa;
  private static Path ofClientsCa;

  @BeforeAll
  static void start(@TempDir Path work) throws Exception {
    TestCa nodes = new TestCa(work);
    withoutCertificate = nodes.issue("127.0.0.1");
    ofNodesCa = asClient(nodes.issue("job"));
    ofClientsCa = asClient(new TestCa(work).issue("alice"));
    copy(ofClientsCa, withoutCertificate, TlsFolder.CLIENTS_AUTHORITY);
    copy(withoutCertificate, ofClientsCa, TlsFolder.NODES_AUTHORITY);
    cluster = new NodeCluster(work, "n1", "n2");
    cluster.useTls(withoutCertificate);
    cluster.treatLoopbackAsRemote();
    cluster.startAll();
    cluster.execute(DEPOSIT.getCommand());
    cluster.awaitReady();
  }

  @AfterAll
  static void stop() {
    CONNECTIONS.forEach(ManagedChannel::shutdownNow);
    cluster.close();
  }

  private static Path asClient(Path folder) throws IOException {
    Files.move(folder.resolve(TlsFolder.NODE), folder.resolve(TlsFolder.CLIENT));
    Files.move(folder.resolve(TlsFolder.NODE_KEY), folder.resolve(TlsFolder.CLIENT_KEY));
    return folder;
  }

  private static void copy(Path from, Path to, String file) throws IOException {
    Files.write(to.resolve(file), Files.readAllBytes(from.resolve(file)));
  }

  private static Channel connect(String node, Path folder) throws IOException {
    CONNECTIONS.add(
        Grpc.newChannelBuilder(cluster.endpoint(node), new TlsFolder(folder).ofClient()).build());
    return CONNECTIONS.getLast();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void withoutACertificateNothingIsReadOrChanged(String node) throws Exception {
    Channel stranger = connect(node, withoutCertificate);
    CloseRequest enable =
        CloseRequest.newBuilder().setUser("root").setPassword(Callers.PASSWORD).build();

    Reply deposit = trading(stranger).execute(DEPOSIT);
    assertThat(deposit.getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(deposit.getMessage()).contains("needs a certificate");
    assertThat(batched(stranger)).isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(streamed(stranger, connect(node, ofClientsCa)))
        .isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(access(stranger).close(enable).getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
    for (Consistency consistency : List.of(Consistency.STRICT, Consistency.STALE)) {
      var read = SummaryRequest.newBuilder().setUser("alice").setConsistency(consistency).build();
      assertThat(trading(stranger).summary(read).getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
    }
    var backup = ClusterGrpc.newBlockingStub(stranger).backup(BackupRequest.getDefaultInstance());
    assertThatThrownBy(backup::next).hasMessageContaining("needs a certificate");
  }

  private static ResultCode batched(Channel caller) throws IOException {
    BatchedRequest.Builder call =
        BatchedRequest.newBuilder()
            .setMethod(TradingGrpc.getExecuteMethod().getFullMethodName())
            .setRequest(DEPOSIT.toByteString());
    var results =
        BatchesGrpc.newBlockingStub(caller).run(CallBatch.newBuilder().addCalls(call).build());
    return Reply.parseFrom(results.next().getReply()).getCode();
  }

  /** In a session that another caller has opened. */
  private static ResultCode streamed(Channel caller, Channel owner) throws Exception {
    SessionCommand.Builder command =
        SessionCommand.newBuilder()
            .setSession(Callers.openSession(owner))
            .setSequence(1)
            .setCommand(DEPOSIT.getCommand());
    var stream = TradingGrpc.newBlockingV2Stub(caller).stream();
    stream.write(CommandBatch.newBuilder().addCommands(command).build());
    ResultCode code =
        stream.read(PATIENCE.toSeconds(), TimeUnit.SECONDS).getReplies(0).getReply().getCode();
    stream.halfClose();
    return code;
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void aCertificateOfEitherCaMakesAnAdministrator(String node) throws IOException {
    for (Path folder : List.of(ofNodesCa, ofClientsCa)) {
      Channel caller = connect(node, folder);

      assertThat(trading(caller).execute(DEPOSIT).getCode()).isEqualTo(ResultCode.OK);
      assertThat(batched(caller)).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void statusHealthAndLoginsNeedNoCertificate() throws IOException {
    Channel stranger = connect(cluster.leader(), withoutCertificate);
    Callers callers = new Callers(connect(cluster.leader(), ofNodesCa));
    assertThat(trading(stranger).execute(DEPOSIT).getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(access(callers.root).setAccess(SetAccessRequest.getDefaultInstance()).getCode())
        .isEqualTo(ResultCode.OK);
    for (String node : List.of("n1", "n2")) {
      await().atMost(PATIENCE).until(() -> !isAuthenticationEnabled(cluster.channel(node)));
    }

    assertThat(isAuthenticationEnabled(stranger)).isFalse();
    assertThat(ClusterGrpc.newBlockingStub(stranger).status(StatusRequest.getDefaultInstance()))
        .matches(status -> status.getNodeId().equals(cluster.leader()));
    var health = HealthGrpc.newBlockingStub(stranger);
    await()
        .atMost(PATIENCE)
        .until(
            () -> health.check(HealthCheckRequest.getDefaultInstance()).getStatus(),
            ServingStatus.SERVING::equals);
    var login = LogInRequest.newBuilder().setUser("root").setPassword(Callers.PASSWORD).build();
    Channel root = Callers.with(access(stranger).logIn(login).getToken(), stranger);
    assertThat(trading(root).execute(DEPOSIT).getCode()).isEqualTo(ResultCode.OK);
  }

  private static boolean isAuthenticationEnabled(Channel caller) {
    return access(caller).whoAmI(WhoAmIRequest.getDefaultInstance()).getIsClosed();
  }
}
