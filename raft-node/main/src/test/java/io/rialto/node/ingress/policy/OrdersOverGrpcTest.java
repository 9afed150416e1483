package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.Messages;
import io.rialto.node.ingress.TestNode;
import io.rialto.proto.access.Role;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.GetQuoteRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.QuoteReply;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import java.io.File;
import java.io.StringReader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a node adds to orders and events: quotes, rights and long polls. */
class OrdersOverGrpcTest {
  private static TestNode node;
  private static Callers callers;

  @BeforeAll
  static void start() {
    node = new TestNode();
    callers = new Callers(node.channel);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Channel funded(String user) {
    Channel caller = callers.user(user, Role.TRADER);
    execute(caller, add(user, 1_000_000_00));
    return caller;
  }

  private static Reply execute(Channel caller, Command command) {
    return trading(caller).execute(ExecuteRequest.newBuilder().setCommand(command).build());
  }

  private static Command buy(String user, String symbol) {
    return Commands.call(
        user,
        PlaceOrderRequest.newBuilder()
            .setClientId("<&> " + symbol)
            .setSymbol(symbol)
            .setSide("buy")
            .setShares(1)
            .setType("market")
            .build());
  }

  private static QueryRequest asking(Message request) {
    return QueryRequest.newBuilder().setCall(MachineCalls.of(request)).build();
  }

  private static QueryReply query(Channel caller, Message request) {
    return trading(caller).query(asking(request));
  }

  private static ListEventsRequest events(String user, String after, int waitMillis) {
    return ListEventsRequest.newBuilder()
        .setUser(user)
        .setAfter(after)
        .setWaitMillis(waitMillis)
        .build();
  }

  private static EventPage page(QueryReply reply) {
    return Messages.parse(EventPage.parser(), reply.getBody());
  }

  @Test
  void aMarketOrderGetsItsQuoteAndIsTheSameWhoeverRepeatsIt() throws Exception {
    Channel ann = funded("ann");
    Message price = GetQuoteRequest.newBuilder().setSymbol("abc").build();
    assertThat(query(ann, price).getReason()).isEqualTo("NO_QUOTE");

    Reply first = execute(ann, buy("ann", "abc"));
    Reply again = execute(callers.root, buy("ann", "abc"));

    assertThat(OrderReply.parseFrom(first.getBody()).getOrder().getFillPriceCents())
        .isPositive()
        .isEqualTo(QuoteReply.parseFrom(query(ann, price).getBody()).getPriceCents());
    assertThat(List.of(first.getDuplicate(), again.getDuplicate())).containsExactly(false, true);
    assertThat(again.getBody()).isEqualTo(first.getBody());
    Reply ticker = execute(ann, buy("ann", "AAPL"));
    assertThat(ticker.getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
    assertThat(ticker.getMessage()).contains("cluster symbols exchange");
    StringBuilder xml = new StringBuilder();
    trading(ann)
        .dumpLog(DumpLogRequest.newBuilder().setUser("ann").build())
        .forEachRemaining(chunk -> xml.append(chunk.getXml().toStringUtf8()));
    assertThat(xml).containsOnlyOnce("status=filled");
    SchemaFactory.newDefaultInstance()
        .newSchema(new File("../../docs/reference/audit-log.xsd"))
        .newValidator()
        .validate(new StreamSource(new StringReader(xml.toString())));
  }

  @Test
  void anotherTraderLearnsNothingAndBindsNothing() throws Exception {
    Channel bea = funded("bea");
    Channel eve = funded("eve");
    assertThat(execute(eve, buy("bea", "B")).getCode()).isEqualTo(ResultCode.PERMISSION_DENIED);
    Reply own = execute(bea, buy("bea", "B"));
    String id = OrderReply.parseFrom(own.getBody()).getOrder().getId();
    Message get = GetOrderRequest.newBuilder().setId(id).build();

    assertThat(own.getDuplicate()).isFalse();
    assertThat(query(bea, get).getBody()).isEqualTo(own.getBody());
    assertThat(query(eve, get).getReason()).isEqualTo("NO_SUCH_ORDER");
    assertThat(
            execute(eve, Commands.call("eve", CancelOrderRequest.newBuilder().setId(id).build()))
                .getReason())
        .isEqualTo("NO_SUCH_ORDER");
    assertThat(
            List.<Message>of(
                events("bea", "", 0),
                events("", "", 0),
                ListOrdersRequest.newBuilder().setUser("bea").build(),
                ListTransfersRequest.newBuilder().setUser("bea").build()))
        .extracting(request -> query(eve, request).getCode())
        .containsOnly(ResultCode.PERMISSION_DENIED);
  }

  @Test
  void aLongPollFromASummaryGetsTheNextEvent() {
    Channel cal = funded("cal");
    String cursor =
        trading(cal).summary(SummaryRequest.newBuilder().setUser("cal").build()).getEventCursor();
    assertThat(page(query(cal, events("cal", cursor, 1))).getEventsList()).isEmpty();

    CompletableFuture<Reply> deposit =
        CompletableFuture.supplyAsync(() -> execute(cal, add("cal", 7)));
    EventPage next =
        await()
            .atMost(TestNode.PATIENCE)
            .until(
                () -> page(query(cal, events("cal", cursor, 3_000))),
                page -> page.getEventsCount() > 0);

    assertThat(next.getEventsList())
        .extracting(Event::getLogIndex)
        .containsExactly(deposit.join().getLogIndex());
  }
}
