package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.policy.Callers.access;
import static io.rialto.node.ingress.policy.Callers.openSession;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterators;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.NodeCluster;
import io.rialto.node.access.Token;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.ingress.call.Policy.Audience;
import io.rialto.node.machine.trading.TestCallRules;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.access.ApiKey;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.KeyReply;
import io.rialto.proto.access.ListKeysRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.RevokeKeyRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.testcalls.ReadCashRequest;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** API keys at the port of a real node. */
@Tag("full")
class ApiKeysTest {
  private static final HostedTrading TRADING = new HostedTrading(TestCallRules.TRADING);

  private static NodeCluster cluster;
  private static ManagedChannel connection;
  private static Callers callers;
  private static Channel alice;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster = new NodeCluster(directory, "n1");
    cluster.start("n1", TRADING);
    cluster.execute(add("alice", 1));
    // A small window keeps a scan open while it is not read.
    connection =
        NettyChannelBuilder.forTarget(cluster.endpoint("n1"))
            .usePlaintext()
            .flowControlWindow(4_096)
            .build();
    callers = new Callers(connection);
    alice = callers.user("alice", Role.TRADER);
  }

  @AfterAll
  static void stop() {
    connection.shutdownNow();
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private static ApiKeysGrpc.ApiKeysBlockingStub keys(Channel caller) {
    return ApiKeysGrpc.newBlockingStub(caller).withDeadlineAfter(PATIENCE);
  }

  private static KeyReply create(Channel owner, String name, String scope) {
    return keys(owner)
        .createKey(CreateKeyRequest.newBuilder().setName(name).setScope(scope).build());
  }

  private static Channel key(Channel owner, String name, String scope) {
    KeyReply reply = create(owner, name, scope);
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
    return Callers.with(reply.getSecret(), connection);
  }

  private static ResultCode revoke(Channel caller, String name, String user) {
    return keys(caller)
        .revokeKey(RevokeKeyRequest.newBuilder().setName(name).setUser(user).build())
        .getCode();
  }

  private static ResultCode execute(Channel caller, Command command) {
    return trading(caller)
        .execute(ExecuteRequest.newBuilder().setCommand(command).build())
        .getCode();
  }

  private static ResultCode readCash(Channel caller, String user) {
    MachineCall call = MachineCalls.of(ReadCashRequest.newBuilder().setUser(user).build());
    return trading(caller).query(QueryRequest.newBuilder().setCall(call).build()).getCode();
  }

  private static ClientOptions options(String endpoint) {
    return ClientOptions.of(List.of(endpoint)).withDeadline(PATIENCE);
  }

  @Test
  void anAdministratorsKeyCallsOnlyTheMethodsOfItsScope() {
    // Stream refuses each command instead of the call.
    List<String> reads =
        List.of(
            "Summary",
            "Summaries",
            "Query",
            "DumpLog",
            "Watch",
            "PriceHistory",
            "WhoAmI",
            "Status",
            "Stream");

    assertThat(callable(key(callers.root, "every-read", "read"))).hasSameElementsAs(reads);
    assertThat(callable(key(callers.root, "every-trade", "trade")))
        .containsAll(reads)
        .filteredOn(method -> !reads.contains(method))
        .containsOnly("OpenSession", "EndSession", "Execute", "Resolve");
  }

  /** Of all methods that look at a token. */
  private static List<String> callable(Channel caller) {
    return PolicyTableTest.methods().stream()
        .filter(
            method ->
                !Set.of(Audience.PUBLIC, Audience.NODE)
                    .contains(PolicyTable.rows().get(PolicyTableTest.fullName(method)).audience()))
        .filter(method -> !firstAnswer(caller, method).contains("PERMISSION_DENIED"))
        .map(Descriptors.MethodDescriptor::getName)
        .toList();
  }

  private static String firstAnswer(Channel caller, Descriptors.MethodDescriptor method) {
    DynamicMessage request = DynamicMessage.getDefaultInstance(method.getInputType());
    var call =
        caller.newCall(
            MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(request),
                    ProtoUtils.marshaller(
                        DynamicMessage.getDefaultInstance(method.getOutputType())))
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(PolicyTableTest.fullName(method))
                .build(),
            CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
    try {
      return String.valueOf(
          Iterators.getNext(ClientCalls.blockingServerStreamingCall(call, request), null));
    } catch (StatusRuntimeException refused) {
      return refused.getMessage();
    } finally {
      call.cancel("one answer is enough", null);
    }
  }

  @Test
  void typedCallsNeedBothTheScopeAndTheUsersRight() {
    Channel read = key(alice, "typed-read", "read");
    Channel trade = key(alice, "typed-trade", "trade");
    Command topUp =
        Commands.call("alice", TopUpRequest.newBuilder().setTargetCents(1_000_00).build());

    assertThat(List.of(readCash(read, "alice"), readCash(trade, "alice"), execute(trade, topUp)))
        .containsOnly(ResultCode.OK);
    assertThat(
            List.of(execute(read, topUp), readCash(read, "root"), execute(trade, add("root", 1))))
        .containsOnly(ResultCode.PERMISSION_DENIED);
  }

  @Test
  void aKeyDoesNotPassForAnAdministratorAndEndsWithADemotion() {
    Channel key = key(callers.user("rex", Role.ADMINISTRATOR), "backend", "trade");
    WhoAmIReply who = access(key).whoAmI(WhoAmIRequest.getDefaultInstance());
    assertThat(who.getRole()).isEqualTo(Role.VIEWER);
    assertThat(who.getKey().getName()).isEqualTo("backend");
    assertThat(execute(key, Commands.call("rex", SetRulesRequest.getDefaultInstance())))
        .isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(execute(key, add("alice", 1))).isEqualTo(ResultCode.OK);

    callers.put(PutUserRequest.newBuilder().setUser("rex").setRole(Role.TRADER));

    assertThat(execute(key, add("alice", 1))).isEqualTo(ResultCode.NOT_LOGGED_IN);
  }

  @Test
  void aReadKeyCannotUseResolveOrEndTheSessionOfALogin() {
    Channel read = key(alice, "session", "read");
    long session = openSession(alice);
    TestStream weak = new TestStream(read, session);
    weak.send(1, 0, add("alice", 1));

    assertThat(
            List.of(
                weak.reply(1).getCode(),
                trading(read)
                    .resolve(ResolveRequest.newBuilder().setSession(session).setSequence(1).build())
                    .getReply()
                    .getCode(),
                trading(read)
                    .endSession(EndSessionRequest.newBuilder().setSession(session).build())
                    .getCode()))
        .containsOnly(ResultCode.PERMISSION_DENIED);

    TestStream strong = new TestStream(alice, session);
    strong.send(1, 0, add("alice", 1));
    assertThat(strong.reply(1))
        .matches(reply -> reply.getCode() == ResultCode.OK && !reply.getDuplicate());
    weak.send(1, 0, add("alice", 1));
    assertThat(weak.reply(1, 2).getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
  }

  @Test
  void revokingEndsTheKeysStreamsAndNoOthers() {
    Channel key = key(callers.root, "streams", "trade");
    TestStream commands = new TestStream(key, openSession(key));
    int users = 2_000;
    IntStream.rangeClosed(1, users)
        .forEach(i -> commands.send(i, 0, add("a-user-with-a-long-name-" + i, 1)));
    assertThat(commands.reply(users).getCode()).isEqualTo(ResultCode.OK);
    TestStream other = new TestStream(key(callers.root, "other", "trade"), commands.session);
    Iterator<?> watch = trading(key).watch(WatchRequest.newBuilder().addUsers("alice").build());
    Iterator<?> dump = trading(key).dumpLog(DumpLogRequest.getDefaultInstance());
    Iterator<SummaryReply> summaries =
        trading(key).summaries(SummariesRequest.getDefaultInstance());
    assertThat(List.of(watch, dump, summaries)).allMatch(Iterator::hasNext);

    assertThat(revoke(callers.root, "streams", "")).isEqualTo(ResultCode.OK);

    assertThatThrownBy(() -> Iterators.getLast(dump)).hasMessageContaining("UNAUTHENTICATED");
    assertThat(Iterators.getLast(summaries).getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThatThrownBy(() -> Iterators.getLast(watch)).hasMessageContaining("UNAUTHENTICATED");
    assertThat(commands.ended().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
    other.send(users + 1, 0, add("alice", 1));
    assertThat(other.reply(users + 1).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void theSdkGetsARejectionForAReadKeyAndARevokedOne() {
    ClientOptions node = options(cluster.endpoint("n1"));
    try (RialtoClient read =
            RialtoClient.connect(node.withToken(create(alice, "sdk-read", "read").getSecret()));
        RialtoClient trade =
            RialtoClient.connect(node.withToken(create(alice, "sdk-trade", "trade").getSecret()))) {
      assertThat(read.submit(add("alice", 1)).join().reply().getCode())
          .isEqualTo(ResultCode.PERMISSION_DENIED);
      assertThat(read.summary("alice", Consistency.STRICT).join().getCode())
          .isEqualTo(ResultCode.OK);
      assertThat(trade.submit(add("alice", 1)).join().reply().getCode()).isEqualTo(ResultCode.OK);

      revoke(alice, "sdk-read", "");
      revoke(alice, "sdk-trade", "");
      assertThat(List.of(read, trade))
          .extracting(client -> client.request("late", add("alice", 1)).join().reply().getCode())
          .containsOnly(ResultCode.NOT_LOGGED_IN);
    }
  }

  @Test
  void aLostReplyIsAnUnknownOutcomeAndLeavesOneKeyToRevoke() throws IOException {
    ApiKeysGrpc.ApiKeysImplBase lossy =
        new ApiKeysGrpc.ApiKeysImplBase() {
          @Override
          public void createKey(CreateKeyRequest request, StreamObserver<KeyReply> out) {
            keys(alice).createKey(request);
            out.onError(Status.UNAVAILABLE.asException());
          }
        };
    Server relay =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(lossy)
            .build()
            .start();
    try (AccessClient client = AccessClient.connect(options("127.0.0.1:" + relay.getPort()))) {
      assertThat(client.createKey("lost", "read").getCode()).isEqualTo(ResultCode.UNKNOWN_OUTCOME);
    } finally {
      relay.shutdownNow();
    }

    assertThat(create(alice, "lost", "read"))
        .extracting(KeyReply::getReason, KeyReply::getSecret)
        .containsExactly("KEY_EXISTS", "");
    assertThat(revoke(alice, "lost", "")).isEqualTo(ResultCode.OK);
    assertThat(readCash(key(alice, "lost", "read"), "alice")).isEqualTo(ResultCode.OK);
  }

  @Test
  void onlyAdministratorsListAndRevokeTheKeysOfOthers() {
    ApiKey made = create(alice, "listed", "read").getKey();
    ListKeysRequest.Builder list = ListKeysRequest.newBuilder();

    assertThat(keys(callers.root).listKeys(list.setUser("alice").build()).getKeysList())
        .contains(made);
    assertThat(revoke(callers.root, "listed", "alice")).isEqualTo(ResultCode.OK);
    assertThat(
            List.of(
                revoke(alice, "any", "root"),
                keys(alice).listKeys(list.setUser("root").build()).getCode()))
        .containsOnly(ResultCode.PERMISSION_DENIED);
    assertThat(
            List.of(
                revoke(callers.root, "any", "nobody"),
                keys(callers.root).listKeys(list.setUser("nobody").build()).getCode()))
        .containsOnly(ResultCode.UNKNOWN_USER);
  }

  @Test
  void badNamesAndScopesAreRefused() {
    for (String bad : List.of("", "..", "-x", "a/b", "a b", "é", "a\n", "x".repeat(65))) {
      assertThat(
              List.of(
                  create(alice, bad, "read").getCode(),
                  create(alice, "good", bad).getCode(),
                  revoke(alice, bad, "")))
          .as(bad)
          .containsOnly(ResultCode.INVALID_ARGUMENT);
    }
    assertThat(create(alice, "x".repeat(64), "read").getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void aNewKeyDoesNotEscapeItsUsersRate() {
    Channel tina = callers.user("tina", Role.TRADER);
    callers.put(PutUserRequest.newBuilder().setUser("tina").setIsPremium(true));
    access(callers.root)
        .setTier(
            TierLimits.newBuilder().setIsPremium(true).setCommandsPerSecond(1).setBurst(1).build());
    Iterator<Channel> fresh =
        IntStream.iterate(0, i -> i + 1).mapToObj(i -> key(tina, "k" + i, "trade")).iterator();

    await()
        .atMost(PATIENCE)
        .until(() -> execute(fresh.next(), add("tina", 1)) == ResultCode.OVERLOADED);
  }

  @Test
  void keysNeedAUserSurviveARestartAndEndWithARestore() {
    List<LogEntry> log;
    Token key;
    Token login;
    try (TestNode node = new TestNode(TRADING, List.of())) {
      assertThat(create(node.channel, "bot", "trade").getCode())
          .isEqualTo(ResultCode.NOT_LOGGED_IN);
      Callers users = new Callers(node.channel);
      key = Token.parse(create(users.root, "bot", "trade").getSecret());
      login = Token.parse(users.token("root"));
      log = List.copyOf(node.machine.log());
      assertThat(log.toString()).contains(key.secretHash()).doesNotContain(key.text());
    }
    try (TestNode restarted = new TestNode(TRADING, log)) {
      assertThat(execute(Callers.with(key.text(), restarted.channel), add("root", 1)))
          .isEqualTo(ResultCode.OK);
    }
    try (TestNode restored =
        new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log, 4711)) {
      await().atMost(PATIENCE).until(() -> restored.machine.standing().clusterLife() == 4711);
      for (Token old : List.of(key, login)) {
        Token edited = new Token(4711, old.logIndex(), old.secret(), old.user());
        assertThat(List.of(old, edited))
            .extracting(
                token -> execute(Callers.with(token.text(), restored.channel), add("root", 1)))
            .containsOnly(ResultCode.NOT_LOGGED_IN);
      }
    }
  }

  @Test
  void aRevokedKeysStreamEndsOnlyAfterTheRepliesToItsAdmittedCommands() {
    try (TestNode node = new TestNode()) {
      Channel root = new Callers(node.channel).root;
      Channel key = Callers.with(create(root, "bot", "trade").getSecret(), node.channel);
      TestStream busy = new TestStream(key, openSession(key));
      TestStream idle = new TestStream(key, busy.session);
      idle.send(1, 0, add("root", 1));
      idle.reply(1);
      node.proxy.hold("ABC");
      busy.send(2, 1, TestNode.quote("root", "ABC"));
      await().atMost(PATIENCE).until(() -> node.proxy.requestsFor("ABC") > 0);

      revoke(root, "bot", "");
      idle.ended();
      node.proxy.release("ABC");

      assertThat(busy.ended().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
      assertThat(busy.replies(2)).hasSize(1);
    }
  }
}
