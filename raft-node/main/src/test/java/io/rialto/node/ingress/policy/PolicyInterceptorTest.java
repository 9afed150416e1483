package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.quote;
import static io.rialto.node.ingress.policy.Callers.access;
import static io.rialto.node.ingress.policy.Callers.openSession;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ReplyBatch;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a caller without rights, or a greedy one, gets at a node with authentication enabled. */
@Tag("full")
class PolicyInterceptorTest {
  private static TestNode node;
  private static Callers callers;
  private static Channel alice;

  private final List<ManagedChannel> connections = new ArrayList<>();

  @BeforeAll
  static void start() {
    node = new TestNode();
    callers = new Callers(node.channel);
    alice = callers.user("alice", Role.TRADER);
    assertThat(execute(alice, "", add("alice", 100_00)).getCode()).isEqualTo(ResultCode.OK);
  }

  @AfterEach
  void hangUp() {
    connections.forEach(ManagedChannel::shutdownNow);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private Channel connect() {
    ManagedChannel channel = NettyChannelBuilder.forTarget(node.endpoint).usePlaintext().build();
    connections.add(channel);
    return channel;
  }

  private static Reply execute(Channel caller, String id, Command command) {
    return trading(caller)
        .execute(ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build());
  }

  private static Summary summary(String user) {
    return trading(callers.root)
        .summary(SummaryRequest.newBuilder().setUser(user).build())
        .getSummary();
  }

  private static List<LoggedOperation> logged() {
    return node.machine.log().stream()
        .flatMap(entry -> entry.getOperationsList().stream())
        .filter(operation -> !operation.hasLogInsRefused())
        .toList();
  }

  @Test
  void aRefusedCommandCostsNoPriceAndNoLogWriteAndIsCounted() {
    Channel tom = callers.user("tom", Role.TRADER);
    TestStream toms = new TestStream(tom, openSession(tom));
    TestStream nobodys = new TestStream(callers.nobody, toms.session);
    int operations = logged().size();
    Refusals refusals = node.ingress.port().refusals();
    long denied = refusals.counted(ResultCode.PERMISSION_DENIED);
    long anonymous = refusals.counted(ResultCode.NOT_LOGGED_IN);

    Command quote = quote("alice", "ZZQ");
    toms.send(1, 0, quote);
    nobodys.send(1, 0, quote);

    assertThat(List.of(execute(tom, "q", quote), toms.reply(1)))
        .allMatch(reply -> reply.getCode() == ResultCode.PERMISSION_DENIED)
        .allMatch(reply -> reply.getMessage().equals("tom may not act for alice"));
    assertThat(List.of(execute(callers.nobody, "q", quote), nobodys.reply(1)))
        .allMatch(reply -> reply.getCode() == ResultCode.NOT_LOGGED_IN);
    assertThat(node.proxy.requestsFor("ZZQ")).isZero();
    assertThat(logged()).hasSize(operations);
    assertThat(refusals.counted(ResultCode.PERMISSION_DENIED)).isEqualTo(denied + 2);
    assertThat(refusals.counted(ResultCode.NOT_LOGGED_IN)).isEqualTo(anonymous + 2);
    nobodys.end();
  }

  @Test
  void aDemotedUserGetsTheFirstReplyToARetryAndNothingElse() {
    Channel before = callers.user("dora", Role.ADMINISTRATOR);
    Command look =
        Command.newBuilder().setKind(CommandKind.DISPLAY_SUMMARY).setUser("alice").build();
    TestStream first = new TestStream(before, openSession(before));
    first.send(1, 0, add("alice", 1));
    first.send(3, 0, look);
    assertThat(first.reply(3).hasSummary()).isTrue();
    Reply requested = execute(before, "once", add("alice", 1));
    callers.put(PutUserRequest.newBuilder().setUser("dora").setRole(Role.TRADER));
    Channel after = callers.logIn("dora");
    Summary account = summary("alice");

    TestStream again = new TestStream(after, first.session);
    again.send(1, 0, add("alice", 1));
    again.send(2, 0, add("alice", 1));
    again.send(3, 0, look);

    assertThat(again.reply(1)).isEqualTo(first.reply(1).toBuilder().setDuplicate(true).build());
    assertThat(again.reply(2).getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(again.reply(3).hasSummary()).isFalse();
    ResolveRequest resolve =
        ResolveRequest.newBuilder().setSession(first.session).setSequence(3).build();
    assertThat(trading(after).resolve(resolve).getReply().hasSummary()).isFalse();
    assertThat(execute(after, "once", add("alice", 1)))
        .isEqualTo(requested.toBuilder().setDuplicate(true).build());
    assertThat(summary("alice")).isEqualTo(account);
  }

  @Test
  void oneUsersStreamsLeavePlacesForOthersAndTheirPlacesComeBack() {
    callers.user("gus", Role.TRADER);
    String token = callers.token("gus");
    int share = PolicyTable.of(TradingGrpc.getStreamMethod()).callsPerCallerMax();
    List<Channel> lines = List.of(Callers.with(token, connect()), Callers.with(token, connect()));
    List<TestStream> streams =
        IntStream.rangeClosed(0, share).mapToObj(i -> new TestStream(lines.get(i % 2), 1)).toList();

    await().atMost(PATIENCE).until(() -> !streams.stream().allMatch(TestStream::lives));

    assertThat(streams.stream().filter(stream -> !stream.lives()))
        .singleElement()
        .satisfies(
            over -> assertThat(over.ended().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED));
    TestStream hers = new TestStream(alice, openSession(alice));
    hers.send(1, 0, add("alice", 1));
    assertThat(hers.reply(1).getCode()).isEqualTo(ResultCode.OK);

    hangUp();
    Channel gus = Callers.with(token, node.channel);
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              TestStream next = new TestStream(gus, 1);
              next.end();
              return next.ended().isOk();
            });
  }

  @Test
  void onlyAFewStreamsWithoutALoginStayOpen() {
    Channel line = connect();
    List<TestStream> streams =
        IntStream.rangeClosed(0, PolicyInterceptor.REFUSED_STREAMS_MAX)
            .mapToObj(i -> new TestStream(line, 1))
            .toList();

    // The node starts calls on several threads, so any of them may be the one too many.
    await().atMost(PATIENCE).until(() -> !streams.stream().allMatch(TestStream::lives));
    assertThat(streams.stream().filter(stream -> !stream.lives()))
        .extracting(stream -> stream.ended().getCode())
        .containsExactly(Status.Code.UNAUTHENTICATED);
    streams.forEach(TestStream::end);
    streams.forEach(TestStream::ended);
  }

  @Test
  void aBatchOfCountlessEmptyCommandsGetsOneAnswer() {
    TestStream stream = new TestStream(alice, 1);
    stream.send(
        Collections.nCopies(400_000, SessionCommand.getDefaultInstance())
            .toArray(SessionCommand[]::new));

    assertThat(stream.ended().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(stream.replies(0)).isEmpty();
  }

  @Test
  void streamsThatReadNothingAreEndedBeforeTheirRepliesFillTheHeap() {
    ManagedChannel line =
        NettyChannelBuilder.forTarget(node.endpoint)
            .usePlaintext()
            .flowControlWindow(65_535)
            .build();
    connections.add(line);
    Channel caller = Callers.with(callers.token("alice"), line);
    CommandBatch invalid =
        CommandBatch.newBuilder()
            .addAllCommands(Collections.nCopies(7_000, SessionCommand.getDefaultInstance()))
            .build();
    AtomicInteger cutOff = new AtomicInteger();
    Set<Object> answered = ConcurrentHashMap.newKeySet();
    List<ClientCall<CommandBatch, ReplyBatch>> calls = new ArrayList<>();
    for (int i = 0; i < 48; i++) {
      ClientCall<CommandBatch, ReplyBatch> call =
          caller.newCall(TradingGrpc.getStreamMethod(), CallOptions.DEFAULT);
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onHeaders(Metadata headers) {
              answered.add(this);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              answered.add(this);
              if (String.valueOf(status.getDescription()).contains("left unread")) {
                cutOff.incrementAndGet();
              }
            }
          },
          new Metadata());
      call.sendMessage(invalid);
      calls.add(call);
    }
    // Headers leave with a stream's first replies, and are not held back by flow control.
    await().atMost(PATIENCE).until(() -> answered.size() == calls.size());
    TestStream reader = new TestStream(caller, openSession(alice));
    reader.send(1, 0, add("alice", 1));
    assertThat(reader.reply(1).getCode()).isEqualTo(ResultCode.OK);

    calls.forEach(call -> call.request(Integer.MAX_VALUE));

    await().atMost(PATIENCE).until(() -> cutOff.get() > 0);
  }

  @Test
  void guessesThatAreSentTogetherAreNotAllJudged() {
    callers.user("hal", Role.TRADER);
    LogInRequest guess = LogInRequest.newBuilder().setUser("hal").setPassword("a guess").build();

    List<CompletableFuture<LogInReply>> guesses =
        IntStream.range(0, 24)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> access(callers.nobody).logIn(guess),
                        task -> new Thread(task).start()))
            .toList();

    assertThat(guesses.stream().map(reply -> reply.join().getCode()))
        .containsOnly(ResultCode.WRONG_PASSWORD, ResultCode.OVERLOADED);
  }

  @Test
  void aNodeThatHasNotCaughtUpServesNoAdministratorWhoMayHaveBeenRevoked() {
    node.machine.setReplaying(true);
    try {
      assertThatThrownBy(
              () -> access(callers.root).listUsers(ListUsersRequest.getDefaultInstance()).next())
          .hasMessageContaining("UNAVAILABLE: this node has not replayed its log");
    } finally {
      node.machine.setReplaying(false);
    }
  }

  @Test
  void aNodeThatHasNotCaughtUpTakesNobodyForAnAdministrator() {
    try (TestNode open = new TestNode()) {
      open.execute(add("alice", 1));
      SummaryRequest stale =
          SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build();
      open.machine.elect(null, false);
      open.machine.setReplaying(true);

      assertThat(open.calls().summary(stale).getCode()).isEqualTo(ResultCode.UNAVAILABLE);
      assertThatThrownBy(() -> open.calls().dumpLog(DumpLogRequest.getDefaultInstance()).next())
          .hasMessageContaining("has not replayed its log");
      assertThat(access(open.channel).whoAmI(WhoAmIRequest.getDefaultInstance()).getIsReplaying())
          .isTrue();
      assertThat(open.execute(add("alice", 1)).getCode()).isEqualTo(ResultCode.NOT_LEADER);
      TestStream stream = new TestStream(open.channel, 1);
      stream.send(1, 0, add("alice", 1));
      assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.NOT_LEADER);

      open.machine.setLogShowsOpen(true);
      assertThat(open.calls().summary(stale).getCode()).isEqualTo(ResultCode.OK);
      open.machine.elect("n2", false);
      assertThat(open.calls().summary(stale).getCode())
          .as("a leader may know better")
          .isEqualTo(ResultCode.UNAVAILABLE);

      open.machine.setReplaying(false);
      open.machine.elect(null, false);
      assertThat(open.calls().summary(stale).getCode()).isEqualTo(ResultCode.OK);
      assertThat(access(open.channel).whoAmI(WhoAmIRequest.getDefaultInstance()).getCode())
          .isEqualTo(ResultCode.OK);
    }
  }
}
