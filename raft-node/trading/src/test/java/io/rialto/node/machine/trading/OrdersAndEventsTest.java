package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.RowChanges;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferPage;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What random logs against the model do not reach: limits, long times, restores. */
@Tag("P2")
class OrdersAndEventsTest {
  private final TradingFloor floor = new TradingFloor();
  private final Queries queries = new Queries(floor.state);

  @BeforeEach
  void open() {
    begin(floor, 1);
    floor.add("ann", 1_000_00);
  }

  private static void begin(TradingFloor floor, long incarnation) {
    ClusterLife life = new ClusterLife(incarnation, ClusterLife.FIRST_SESSION_MIN, true);
    floor.apply(
        new Entry(
            floor.index() + 3, 1, life, 7, null, null, "n1", floor.now(), List.of(), List.of()));
  }

  private CallReply call(Message request) {
    return call(floor, request);
  }

  private static CallReply call(TradingFloor floor, Message request) {
    Call call =
        new Call("ann", 0, request.getDescriptorForType().getFullName(), request.toByteString());
    return (CallReply) floor.apply(new Operation.RequestCommand("", "", call)).reply().body();
  }

  private static PlaceOrderRequest buy(String id, String type, long priceCents) {
    return PlaceOrderRequest.newBuilder()
        .setClientId(id)
        .setSymbol("abc")
        .setSide("buy")
        .setShares(2)
        .setType(type)
        .setPriceCents(priceCents)
        .build();
  }

  private static MakeTransferRequest deposit(String id) {
    return MakeTransferRequest.newBuilder()
        .setClientId(id)
        .setType("deposit")
        .setAmountCents(5)
        .build();
  }

  private static Order order(CallReply reply) {
    return Messages.parse(OrderReply.parser(), reply.bytes()).getOrder();
  }

  private void passMinutes(int minutes) {
    for (int step = 0; step < 6 * minutes; step++) {
      floor.pass(10_000);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "999, open, 97900",
    "1000, filled, 98000",
    "1050, filled, 97900",
    "1051, rejected, 100000"
  })
  void aStopBuySpendsAtMostItsReserve(long priceCents, String status, long cashCents) {
    call(buy("a", "stop", 10_00));
    floor.quote("ABC", priceCents);
    assertThat(order(call(buy("a", "stop", 10_00))).getStatus()).isEqualTo(status);
    assertThat(floor.cash("ann")).isEqualTo(cashCents);
  }

  @Test
  void anIdLastsWhileItsOrderIsOpenAndForTheRetentionAfterIt() {
    call(SetRulesRequest.newBuilder().setClientIdRetentionMillis(600_000).build());
    call(buy("a", "limit", 1));
    call(deposit("a"));
    floor.pass(Duration.ofDays(400).toMillis());
    assertThat(call(deposit("a")).isRepeat()).as("after a jump of the clock").isTrue();
    passMinutes(11);
    floor.quote("ABC", 1);
    floor.restart();
    passMinutes(10);
    assertThat(call(buy("a", "limit", 1)).isRepeat()).isTrue();

    floor.pass(1);
    for (Table table :
        List.of(
            Table.RECEIPTS,
            Table.CLIENT_IDS,
            Table.RECEIPT_ENDS,
            Table.ORDER_OWNERS,
            Table.OPEN_ORDERS,
            Table.REQUESTS)) {
      floor.state.scan(
          table,
          new byte[0],
          null,
          (key, row) -> {
            throw new AssertionError(table + " keeps a row");
          });
    }
    assertThat(call(deposit("a")).isRepeat()).isFalse();
  }

  @Test
  void atTheQuotaRepeatsAndCancelsStillWork() {
    String id = order(call(buy("a", "limit", 1))).getId();
    Rows rows = new Rows(floor.state);
    ReceiptCounts.add(rows, "ann", MachineLimits.CLIENT_IDS_MAX - 2, 0);
    floor.state.write(new RowChanges(rows.take()));

    assertThat(call(deposit("last")).reason()).isEmpty();
    assertThat(call(deposit("more")).reason()).isEqualTo("TOO_MANY_CLIENT_IDS");
    assertThat(call(deposit("last")).isRepeat()).isTrue();
    assertThat(order(call(CancelOrderRequest.newBuilder().setId(id).build())).getStatus())
        .isEqualTo("canceled");
  }

  @Test
  void anAccountFullOfOpenOrdersCanStillTradeAtTheMarket() {
    for (int count = 0; count < MachineLimits.OPEN_ORDERS_MAX; count++) {
      call(buy("o" + count, "limit", 1));
    }
    floor.quote("ABC", 5);
    assertThat(call(buy("more", "limit", 1)).reason()).isEqualTo("TOO_MANY_OPEN_ORDERS");
    assertThat(order(call(buy("now", "market", 0))).getFillPriceCents()).isEqualTo(5);
    assertThat(queries.orders("ann", "open")).hasSize(MachineLimits.OPEN_ORDERS_MAX);
  }

  @Test
  void transfersArePagedNewestFirstAndFoundByClientId() {
    List.of("a", "b", "c").forEach(id -> call(deposit(id)));
    ListTransfersRequest.Builder list =
        ListTransfersRequest.newBuilder().setUser("ann").setLimit(2);
    TransferPage first = queries.ask(list.build(), TransferPage.parser());
    TransferPage last = queries.ask(list.setAfter(first.getNext()).build(), TransferPage.parser());
    assertThat(first.getTransfersList())
        .extracting(Transfer::getClientId)
        .containsExactly("c", "b");
    assertThat(last.getTransfersList()).extracting(Transfer::getClientId).containsExactly("a");
    assertThat(queries.ask(list.clearAfter().setClientId("a").build(), TransferPage.parser()))
        .isEqualTo(last);
  }

  @Test
  void eventsNameTheirCauseAndEachResumesAfterItself() {
    floor.own("ann", "ABC", 3, 7);
    floor.add("bob", 1);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "ABC", 20);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "ABC", 9);
    call(buy("a", "market", 0));
    call(buy("a", "market", 0));
    call(deposit("a"));

    List<Event> events = queries.events("ann", "");
    assertThat(events)
        .extracting(
            event -> event.getType() + " " + event.getCommand() + " " + event.getPriceCents())
        .containsExactly(
            "deposit ADD 0",
            "deposit ADD 0",
            "trade COMMIT_BUY 7",
            "reserve SET_BUY_AMOUNT 0",
            "trade SET_BUY_TRIGGER 7",
            "order_placed  0",
            "order_filled  7",
            "transfer  0");
    for (int seen = 1; seen <= events.size(); seen++) {
      assertThat(queries.events("ann", events.get(seen - 1).getCursor()))
          .isEqualTo(events.subList(seen, events.size()));
    }
  }

  @Test
  void theFeedBeginsWithTheUpgrade() {
    TradingFloor old = new TradingFloor();
    old.add("ann", 1);
    assertThat(EventCursor.ofSummary(old.state)).isEmpty();
    begin(old, 1);
    old.add("ann", 2);
    assertThat(new Queries(old.state).events("", ""))
        .extracting(Event::getCashChangeCents)
        .containsExactly(2L);
  }

  @Test
  void aRestoreKeepsEarlierCursorsAndNamesWhereTheOthersResume() {
    String atBackup = EventCursor.ofSummary(floor.state);
    floor.add("ann", 1);
    String undone = EventCursor.ofSummary(floor.state);
    floor.tick();
    floor.tick();
    String undoneOrder = order(call(buy("a", "limit", 1))).getId();
    TradingFloor restored = new TradingFloor();
    begin(restored, 1);
    restored.add("ann", 1_000_00);
    begin(restored, 2);
    call(restored, buy("b", "limit", 1));
    Queries after = new Queries(restored.state);

    assertThat(after.events("", atBackup))
        .extracting(event -> event.getOrder().getClientId())
        .containsExactly("b");
    for (String cursor :
        List.of(undone, new EventCursor(9, 1, 0, 0).text(), new EventCursor(2, 999, 0, 0).text())) {
      CallReply gap = after.ask(ListEventsRequest.newBuilder().setAfter(cursor).build());
      assertThat(gap.reason()).isEqualTo("EVENTS_UNDONE");
      assertThat(after.events("", Messages.parse(EventPage.parser(), gap.bytes()).getCursor()))
          .isEqualTo(after.events("", atBackup));
    }
    assertThat(restored.index()).isEqualTo(floor.index());
    assertThat(after.ask(GetOrderRequest.newBuilder().setId(undoneOrder).build()).reason())
        .isEqualTo("NO_SUCH_ORDER");
  }

  @Test
  void cursorsAndIdsRoundTripAndNoDamageMakesTheirParsersThrow() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      EventCursor cursor =
          new EventCursor(
              random.nextLong(ClusterLife.ID_MAX),
              random.nextLong(1L << 50),
              random.nextInt(1 << 20),
              random.nextInt(9));
      LogPosition position = new LogPosition(cursor.index(), cursor.position());
      String text = cursor.text();
      assertThat(EventCursor.parse(text)).contains(cursor);
      assertThat(LogPosition.ofId(position.id(cursor.incarnation()))).contains(position);
      assertThat(LogPosition.ofOwnId(position.id(cursor.incarnation()))).isEqualTo(position);
      assertThat(EventCursor.parse(text.substring(0, random.nextInt(text.length())))).isEmpty();
      String damaged =
          new StringBuilder(text)
              .insert(
                  random.nextInt(text.length()),
                  Character.toString(random.nextInt(128)).repeat(random.nextInt(20)))
              .toString();
      EventCursor.parse(damaged).ifPresent(read -> assertThat(read.nextIndex()).isNotNegative());
      LogPosition.ofId(damaged.substring(0, damaged.lastIndexOf('-')))
          .ifPresent(read -> assertThat(read.index()).isNotNegative());
    }
  }

  @Test
  void malformedRequestsStayOutOfTheLog() {
    PlaceOrderRequest sound = buy("a", "limit", 1);
    for (Message request :
        List.<Message>of(
            buy("", "limit", 1),
            buy("é", "limit", 1),
            buy("x".repeat(129), "limit", 1),
            buy("a", "limit", 0),
            buy("a", "stop", -1),
            buy("a", "market", 1),
            buy("a", "LIMIT", 1),
            sound.toBuilder().setShares(0).build(),
            sound.toBuilder().setShares(Long.MAX_VALUE).build(),
            sound.toBuilder().setSide("short").build(),
            sound.toBuilder().setSymbol("").build(),
            sound.toBuilder().setExpiresMillis(-1).build(),
            deposit("a").toBuilder().setAmountCents(-5).build(),
            deposit("a").toBuilder().setMemo("a\nb").build(),
            deposit("a").toBuilder().setMemo("m".repeat(257)).build(),
            SetRulesRequest.newBuilder().setClientIdRetentionMillis(0).build())) {
      DeclaredCall<?> call =
          CallRules.STANDARD.command(request.getDescriptorForType().getFullName());
      assertThatThrownBy(() -> call.parse(request.toByteString()), "%s", request)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
