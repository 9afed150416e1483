package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static io.rialto.node.ingress.TestNode.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.clock.NodeClock;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long symbols, and a price source's final answers, through a node's port. */
class TickersTest {
  private static final QuoteFailure UNKNOWN =
      QuoteFailure.newBuilder()
          .setReason(RejectionDetail.UNKNOWN_SYMBOL)
          .setRetryAfterMillis(60_000)
          .build();

  private TestNode node;

  private void start(boolean isReleased) {
    node =
        isReleased
            ? new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, TestNode.logOf(5))
            : new TestNode();
    assertThat(node.execute(add("alice", 1_000_00)).getCode()).isEqualTo(ResultCode.OK);
  }

  private void startOnExchange() {
    start(false);
    node.switchToExchangeSymbols();
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  @Test
  void aReleasedClusterRefusesATickerUntilItIsSwitched() {
    start(true);
    Reply refused = node.execute(buy("alice", "AAPL", 100_00));
    assertThat(refused)
        .isEqualTo(
            Reply.newBuilder()
                .setCode(ResultCode.INVALID_ARGUMENT)
                .setMessage(
                    "symbol \"AAPL\" is not 1 to 3 ASCII letters; an operator can allow tickers with ./rialto cluster symbols exchange")
                .build());
    assertThat(node.proxy.requests()).isEmpty();

    node.switchToExchangeSymbols();
    node.switchToExchangeSymbols();
    assertThat(node.execute(buy("alice", "aapl", 100_00)).getSymbol()).isEqualTo("AAPL");
    assertThat(node.machine.log()).filteredOn("exchangeSymbols", true).hasSize(1);
  }

  @Test
  void aRefusedTickerDoesNotBlockTheUsersNextCommands() {
    start(false);
    try (RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      List<CompletableFuture<CommandResult>> sent =
          Stream.of(
                  quote("alice", "AAPL"),
                  add("alice", 1),
                  quote("alice", "BRK.B"),
                  quote("alice", "ABC"))
              .map(client::submit)
              .toList();
      assertThat(sent)
          .map(result -> result.join().reply().getCode())
          .containsExactly(
              ResultCode.INVALID_ARGUMENT,
              ResultCode.OK,
              ResultCode.INVALID_ARGUMENT,
              ResultCode.OK);
    }
  }

  @Test
  void aLeaderThatMayBeDeposedDoesNotRefuseATickerForGood() throws Exception {
    start(false);
    node.machine.hold();
    Future<Reply> reply =
        node.futures()
            .execute(ExecuteRequest.newBuilder().setCommand(quote("alice", "AAPL")).build());
    await().atMost(PATIENCE).until(() -> node.machine.heldEntries() > 0);
    node.machine.elect("n2", false);
    node.machine.lose(true);
    assertThat(reply.get().getCodeValue() / 1000).isEqualTo(8);
  }

  @Test
  void anUnknownSymbolIsRejectedThroughTheLogAfterOneCall() {
    startOnExchange();
    node.proxy.fail(Status.NOT_FOUND, UNKNOWN);
    ExecuteRequest typo =
        ExecuteRequest.newBuilder()
            .setRequestId("r1")
            .setCommand(buy("alice", "ZZQX", 100_00))
            .build();
    Reply first = node.calls().execute(typo);
    assertThat(first.getCode()).isEqualTo(ResultCode.NO_VALID_QUOTE);
    assertThat(first.getDetail()).isEqualTo(RejectionDetail.UNKNOWN_SYMBOL);
    assertThat(first.getReason()).isEqualTo("UNKNOWN_SYMBOL");
    assertThat(first.getLogIndex()).isPositive();

    node.proxy.fail(null);
    assertThat(node.calls().execute(typo)).isEqualTo(first.toBuilder().setDuplicate(true).build());
    assertThat(node.proxy.requestsFor("ZZQX")).isOne();
    assertThat(node.execute(buy("alice", "ZZQX", 100_00)).getCode()).isEqualTo(ResultCode.OK);
  }

  @ParameterizedTest
  @CsvSource({"2000, 2000", "40000, 5000"})
  void aProxysPauseIsPassedToTheClientAtOnce(long pauseMillis, int retryAfterMillis) {
    startOnExchange();
    node.proxy.fail(
        Status.UNAVAILABLE, QuoteFailure.newBuilder().setRetryAfterMillis(pauseMillis).build());
    Reply reply = node.execute(quote("alice", "AAPL"));
    assertThat(reply.getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(reply.getRetryAfterMillis()).isEqualTo(retryAfterMillis);
    assertThat(node.proxy.requestsFor("AAPL")).isOne();
  }

  @Test
  void aTriggerWithoutAPriceStaysArmedWhileItsRefreshesPause() {
    startOnExchange();
    node.proxy.fail(Status.NOT_FOUND, UNKNOWN);
    // Each further symbol's refresh shows that the leader has looked at all of them again.
    for (String symbol : List.of("ZZQX", "ZZQY", "ZZQZ")) {
      node.execute(
          buy("alice", symbol, 100_00).toBuilder().setKind(CommandKind.SET_BUY_AMOUNT).build());
      node.execute(
          buy("alice", symbol, 20_00).toBuilder().setKind(CommandKind.SET_BUY_TRIGGER).build());
      await().atMost(PATIENCE).until(() -> node.proxy.requestsFor(symbol) > 0);
    }
    assertThat(node.proxy.requests()).hasSize(3).allMatch(QuoteRequest::getForTrigger);

    node.proxy.fail(null);
    node.execute(quote("alice", "ZZQX"));
    Reply account =
        node.execute(add("alice", 0).toBuilder().setKind(CommandKind.DISPLAY_SUMMARY).build());
    assertThat(account.getSummary().getHoldingsList()).extracting("symbol").containsExactly("ZZQX");
    assertThat(account.getSummary().getBuyTriggersCount()).isEqualTo(2);
  }
}
