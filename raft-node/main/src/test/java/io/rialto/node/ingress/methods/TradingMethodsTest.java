package io.rialto.node.ingress.methods;

import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.PERMISSION_DENIED;
import static io.grpc.Status.Code.UNAUTHENTICATED;
import static io.grpc.Status.Code.UNAVAILABLE;
import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.methods.Calls.failure;
import static io.rialto.node.ingress.methods.Calls.trading;
import static io.rialto.node.ingress.methods.Calls.transfer;
import static io.rialto.node.ingress.methods.Calls.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.rpc.ErrorInfo;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.policy.Callers;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.calls.GetPortfolioRequest;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.TradingCallsGrpc;
import io.rialto.proto.calls.TransferReply;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TradingMethodsTest {
  private static final String USER = "rialto-user";
  private static final String KEY = "idempotency-key";
  private static final MakeTransferRequest DEPOSIT = transfer("deposit", "d1", 500);
  private static final HaltSymbolRequest HALT =
      HaltSymbolRequest.newBuilder().setSymbol("ABC").build();

  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final TestNode node = new TestNode("n1", endpoints);
  private final AtomicReference<Metadata> headers = new AtomicReference<>();
  private final Channel channel = watched(node.channel);

  @BeforeEach
  void start() {
    node.awaitServing();
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  @Test
  void aRepeatUnderItsClientIdIsAppliedOnce() {
    TransferReply first = trading(channel, USER, "ada").makeTransfer(DEPOSIT);
    assertThat(value(headers.get(), "rialto-log-index"))
        .isEqualTo(Long.toString(node.machine.lastLogIndex()));
    assertThat(value(headers.get(), "rialto-duplicate")).isNull();

    assertThat(trading(channel, USER, "ada").makeTransfer(DEPOSIT)).isEqualTo(first);
    assertThat(value(headers.get(), "rialto-duplicate")).isEqualTo("true");
    assertThat(cashOf(trading(channel, USER, "ada"))).isEqualTo(500);
  }

  @Test
  void aKeyStandsInForAMissingClientId() {
    var keyed = trading(channel, USER, "ada", KEY, "k1");

    assertThat(keyed.makeTransfer(transfer("deposit", "", 5)).getTransfer().getClientId())
        .isEqualTo("k1");
    assertThat(reasonOf(failure(() -> keyed.makeTransfer(transfer("deposit", "", 6)))))
        .isEqualTo("CLIENT_ID_REUSED");
  }

  @Test
  void aKeyIsTheRequestIdThatAGatewayMakesOfIt() {
    var keyed = trading(channel, USER, "root", KEY, "k1");
    keyed.haltSymbol(HALT);

    ExecuteRequest viaGateway =
        ExecuteRequest.newBuilder()
            .setRequestId(RequestIds.ofKey("root", "k1"))
            .setCommand(Command.newBuilder().setUser("root").setCall(MachineCalls.of(HALT)))
            .build();
    assertThat(node.calls().execute(viaGateway).getDuplicate()).isTrue();
    assertStatus(
        failure(() -> keyed.haltSymbol(HALT.toBuilder().setSymbol("XYZ").build())),
        FAILED_PRECONDITION,
        "SEQUENCE_REUSED: idempotency-key k1");
  }

  @Test
  void aMalformedCallIsToldWhatItLacks() {
    long index = node.machine.lastLogIndex();
    Map.<String, Runnable>of(
            "needs its client_id or the header idempotency-key",
            () -> trading(channel, USER, "ada").makeTransfer(transfer("deposit", "", 5)),
            "HaltSymbol needs the header idempotency-key",
            () -> trading(channel, USER, "ada").haltSymbol(HALT),
            "name the account in the header rialto-user",
            () -> trading(channel).makeTransfer(DEPOSIT),
            "rialto-user is repeated",
            () -> trading(channel, USER, "a", USER, "b").makeTransfer(DEPOSIT),
            "idempotency-key must be 1 to 255",
            () -> trading(channel, USER, "a", KEY, "k".repeat(256)).haltSymbol(HALT),
            "rialto-consistency must be strict or stale",
            () -> cashOf(trading(channel, USER, "a", "rialto-consistency", "soon")),
            "rialto-sent-millis must be a whole number",
            () -> trading(channel, USER, "a", "rialto-sent-millis", "now").makeTransfer(DEPOSIT),
            "over the limit of 2048",
            () -> trading(channel, USER, "a").makeTransfer(transfer("x".repeat(3_000), "d", 5)),
            "over the limit of 65536",
            () -> trading(channel, USER, "a").makeTransfer(transfer("x".repeat(70_000), "d", 5)))
        .forEach((words, call) -> assertStatus(failure(call::run), INVALID_ARGUMENT, words));

    assertThat(node.machine.log().stream().skip(index)).allMatch(e -> e.getOperationsCount() == 0);
  }

  @Test
  void aRejectionHasItsReasonAndItsBody() throws Exception {
    trading(channel, USER, "ada").makeTransfer(DEPOSIT);

    StatusRuntimeException rejected =
        failure(() -> trading(channel, USER, "ada").makeTransfer(transfer("withdrawal", "w", 501)));

    assertStatus(rejected, FAILED_PRECONDITION, "INSUFFICIENT_FUNDS: ");
    assertThat(reasonOf(rejected)).isEqualTo("INSUFFICIENT_FUNDS");
    com.google.rpc.Status details = StatusProto.fromThrowable(rejected);
    ErrorInfo info = details.getDetails(0).unpack(ErrorInfo.class);
    assertThat(info.getReason()).isEqualTo("INSUFFICIENT_FUNDS");
    assertThat(info.getMetadataMap())
        .containsEntry("needed", "501")
        .containsEntry("available", "500");
    assertThat(details.getDetails(1).unpack(TransferReply.class).getTransfer().getStatus())
        .isEqualTo("rejected");
  }

  @Test
  void anAttemptThatWasHeldUpIsNotApplied() {
    StatusRuntimeException late =
        failure(
            () -> trading(channel, USER, "ada", "rialto-sent-millis", "1").makeTransfer(DEPOSIT));

    assertStatus(late, UNAVAILABLE, "it was held up");
    assertThat(value(late.getTrailers(), "rialto-cluster-time-millis")).isNotNull();
  }

  @Test
  void aLoginNamesTheAccountAndBringsItsRights() {
    Callers callers = new Callers(node.channel);
    Channel ada = callers.user("ada", Role.TRADER);
    trading(callers.root, USER, "ada").makeTransfer(DEPOSIT);
    String readOnly =
        ApiKeysGrpc.newBlockingStub(ada)
            .createKey(CreateKeyRequest.newBuilder().setName("bot").setScope("read").build())
            .getSecret();
    Channel bot = Callers.with(readOnly, channel);

    assertThat(trading(ada).makeTransfer(DEPOSIT).getTransfer().getUser()).isEqualTo("ada");
    assertThat(cashOf(trading(bot))).isEqualTo(500);
    assertStatus(failure(() -> trading(bot).makeTransfer(DEPOSIT)), PERMISSION_DENIED, "read-only");
    assertStatus(
        failure(() -> trading(ada, USER, "bob").makeTransfer(DEPOSIT)),
        PERMISSION_DENIED,
        "may not act for bob");
    assertStatus(
        failure(() -> cashOf(trading(ada, USER, "bob"))), PERMISSION_DENIED, "may not read bob");
    assertThat(failure(() -> trading(ada, KEY, "k").haltSymbol(HALT)).getStatus().getCode())
        .isEqualTo(PERMISSION_DENIED);
    assertStatus(failure(() -> trading(channel).haltSymbol(HALT)), UNAUTHENTICATED, "log in");
    assertStatus(
        failure(() -> cashOf(trading(Callers.with("nonsense", channel)))),
        UNAUTHENTICATED,
        "malformed");
  }

  @Test
  void withoutALeaderOnlyAStaleReadIsAnswered() {
    trading(channel, USER, "ada").makeTransfer(DEPOSIT);
    String index = value(headers.get(), "rialto-log-index");
    node.machine.elect(null, false);

    assertStatus(failure(() -> cashOf(trading(channel, USER, "ada"))), UNAVAILABLE, "NOT_LEADER");
    assertThat(
            cashOf(
                trading(
                    channel,
                    USER,
                    "ada",
                    "rialto-consistency",
                    "stale",
                    "rialto-min-log-index",
                    index)))
        .isEqualTo(500);
  }

  @Test
  void aUserInTheRequestIsKept() {
    trading(channel, USER, "ada").makeTransfer(DEPOSIT);

    assertThat(
            trading(channel, USER, "bob")
                .listTransfers(ListTransfersRequest.newBuilder().setUser("ada").build())
                .getTransfersList())
        .hasSize(1);
  }

  @Test
  void aFollowerForwardsAndWhatMayBeRepeatedComesBeforeAnyHeader() {
    try (TestNode follower = new TestNode("n2", endpoints)) {
      follower.machine.elect("n1", false);
      var ada = trading(watched(follower.channel), USER, "ada");
      await().atMost(PATIENCE).ignoreExceptions().until(() -> ada.makeTransfer(DEPOSIT) != null);
      assertThat(value(headers.get(), "rialto-leader")).isEqualTo(node.endpoint);
      assertThat(cashOf(ada)).isEqualTo(500);

      node.machine.elect(null, false);
      StatusRuntimeException deposed = failure(() -> ada.makeTransfer(DEPOSIT));
      assertStatus(deposed, UNAVAILABLE, "NOT_LEADER");
      assertThat(headers.get()).isNull();

      node.ingress.close();
      StatusRuntimeException lost = failure(() -> ada.makeTransfer(DEPOSIT));
      assertStatus(lost, UNAVAILABLE, "UNKNOWN_OUTCOME");
      assertThat(headers.get()).isNull();
      assertStatus(
          failure(() -> ada.getRules(GetRulesRequest.getDefaultInstance())),
          UNAVAILABLE,
          "the leader was lost");
    }
  }

  @Test
  void grpcsOwnRetryPolicyRepeatsACommandOfUnknownOutcome() throws Exception {
    Map<String, ?> policy =
        Map.of(
            "maxAttempts",
            5.0,
            "initialBackoff",
            "0.05s",
            "maxBackoff",
            "5s",
            "backoffMultiplier",
            4.0,
            "retryableStatusCodes",
            List.of("UNAVAILABLE"));
    ManagedChannel retrying =
        NettyChannelBuilder.forTarget(node.endpoint)
            .usePlaintext()
            .defaultServiceConfig(
                Map.of(
                    "methodConfig",
                    List.of(Map.of("name", List.of(Map.of()), "retryPolicy", policy))))
            .build();
    try {
      node.machine.hold();
      Future<TransferReply> reply =
          TradingCallsGrpc.newFutureStub(Calls.with(retrying, USER, "ada"))
              .withDeadlineAfter(PATIENCE)
              .makeTransfer(DEPOSIT);
      await().atMost(PATIENCE).until(() -> node.machine.heldEntries() > 0);
      node.machine.lose(true);
      node.machine.release();

      assertThat(reply.get().getTransfer().getStatus()).isEqualTo("completed");
      assertThat(cashOf(trading(channel, USER, "ada"))).isEqualTo(500);
    } finally {
      retrying.shutdownNow();
    }
  }

  @Test
  void reflectionKnowsTheServiceAndTheDetailsOfItsStatuses() throws Exception {
    assertThat(Calls.services(channel))
        .contains(TradingCallsGrpc.SERVICE_NAME, "rialto.trading.v1.Trading");
    assertThat(Calls.fileOf(channel, "rialto.calls.v1.PlaceOrderRequest").getName())
        .isEqualTo("calls.proto");
    assertThat(Calls.fileOf(channel, "google.rpc.ErrorInfo").getPackage()).isEqualTo("google.rpc");
  }

  private Channel watched(Channel plain) {
    return ClientInterceptors.intercept(
        plain, MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()));
  }

  private static long cashOf(TradingCallsGrpc.TradingCallsBlockingStub caller) {
    return caller.getPortfolio(GetPortfolioRequest.getDefaultInstance()).getCashCents();
  }

  private static String reasonOf(StatusRuntimeException failure) {
    return value(failure.getTrailers(), "rialto-reason");
  }

  private static void assertStatus(StatusRuntimeException failure, Status.Code code, String words) {
    assertThat(failure).hasMessageContaining(words);
    assertThat(failure.getStatus().getCode()).isEqualTo(code);
  }
}
