package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.client.sdk.Commands;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A halt, a split or a settlement that has a company's name in place of its symbol. */
class CompanyNamesTest {
  private final TestNode node = new TestNode();

  @BeforeEach
  void start() {
    node.switchToExchangeSymbols();
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  @Test
  void itIsRefusedWithTheSymbolThatWasMeant() {
    for (Message action : List.of(halt("Disney"), split("DISNEY"), settle("DISNEY"))) {
      assertThat(send(action))
          .returns(ResultCode.INVALID_ARGUMENT, Reply::getCode)
          .returns(
              "no stock has the symbol DISNEY. Did you mean DIS (Walt Disney)?", Reply::getMessage);
    }
    assertThat(send(halt("WAL")).getMessage()).endsWith("WMT (Walmart)?");
    assertThat(send(halt("WALMRT")).getMessage()).endsWith("WMT (Walmart)?");
    assertThat(node.machine.log()).noneMatch(entry -> entry.getOperationsCount() > 0);
  }

  @Test
  void aListedSymbolPassesAndSoDoesOneThatIsNobodysName() {
    assertThat(List.of("DIS", "ABC", "S", "ZZZ"))
        .map(symbol -> send(halt(symbol)).getCode())
        .containsOnly(ResultCode.OK);
  }

  @Test
  void aSymbolWithAPriceOrAnOrderPasses() {
    node.execute(TestNode.add("alice", 100_00));
    node.execute(TestNode.quote("alice", "WAL"));
    PlaceOrderRequest limit =
        PlaceOrderRequest.newBuilder()
            .setClientId("o")
            .setSymbol("DISNEY")
            .setSide("buy")
            .setType("limit")
            .setShares(1)
            .setPriceCents(1)
            .build();
    assertThat(node.execute(Commands.call("alice", limit)).getCode()).isEqualTo(ResultCode.OK);

    assertThat(send(halt("WAL")).getCode()).isEqualTo(ResultCode.OK);
    assertThat(send(halt("DISNEY")).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void whatAnotherLeaderHasAppliedCanBeRepeatedAndResumed() {
    applyUnchecked("halt", halt("DISNEY"));
    applyUnchecked("split", split("WALMART"));

    assertThat(send(ResumeSymbolRequest.newBuilder().setSymbol("DISNEY").build()).getCode())
        .isEqualTo(ResultCode.OK);
    assertThat(node.calls().execute(request("halt", halt("DISNEY"))))
        .returns(ResultCode.OK, Reply::getCode)
        .returns(true, Reply::getDuplicate);
    assertThat(send(split("WALMART")).getCode()).isEqualTo(ResultCode.OK);
  }

  /** As by a leader whose list of companies lacked the name. */
  private void applyUnchecked(String requestId, Message action) {
    ExecuteRequest sent = request(requestId, action);
    CompletableFuture<Result> applied = new CompletableFuture<>();
    ReplyTo replyTo =
        new ReplyTo() {
          @Override
          public void settled(Result result) {
            applied.complete(result);
          }

          @Override
          public void refused(Refusal refusal) {
            applied.completeExceptionally(new RefusedException(refusal));
          }
        };
    node.ingress
        .sequencer()
        .accept(
            List.of(
                Operations.requestCommand(
                    Caller.NOBODY, sent, TradingRequests.of(sent.getCommand()), replyTo)));
    assertThat(applied.join().reply().outcome()).isEqualTo(Outcome.OK);
  }

  private static ExecuteRequest request(String id, Message action) {
    return ExecuteRequest.newBuilder()
        .setRequestId(id)
        .setCommand(Commands.call("admin", action))
        .build();
  }

  private Reply send(Message action) {
    return node.execute(Commands.call("admin", action));
  }

  private static Message halt(String symbol) {
    return HaltSymbolRequest.newBuilder().setSymbol(symbol).build();
  }

  private static Message split(String symbol) {
    return SplitSymbolRequest.newBuilder()
        .setClientId("split")
        .setSymbol(symbol)
        .setNewShares(2)
        .setOldShares(1)
        .build();
  }

  private static Message settle(String symbol) {
    return SettleSymbolRequest.newBuilder()
        .setClientId("settle")
        .setSymbol(symbol)
        .setPriceCents(1)
        .build();
  }
}
