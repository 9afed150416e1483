package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ActionReply;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.GetPortfolioRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.ListHaltsRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import java.util.List;

/** A {@link TradingFloor} in storage format 7, with the typed calls. Ann begins with 10,000.00. */
final class GroupFloor {
  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;

  final TradingFloor floor;
  final Queries queries;
  private int ids;

  GroupFloor(SetRulesRequest.Builder rules) {
    this(new TradingFloor(), rules);
  }

  GroupFloor(TradingFloor floor, SetRulesRequest.Builder rules) {
    this.floor = floor;
    queries = new Queries(floor.state);
    ClusterLife life = new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, true);
    floor.apply(
        new Entry(
            floor.index() + 1, 1, life, 7, null, null, "n1", floor.now(), List.of(), List.of()));
    floor.add("ann", 10_000_00);
    assertThat(call("root", rules).reason()).isEmpty();
  }

  /** Raises the storage format to 8, with exchange symbols. */
  GroupFloor upgraded() {
    apply(Feature.CLOSINGS.firstFormat(), new SymbolSetting.SwitchToExchange());
    return this;
  }

  void apply(int format, Fact fact) {
    floor.apply(
        new Entry(
            floor.index() + 1,
            1,
            null,
            format,
            null,
            null,
            "n1",
            floor.now(),
            List.of(fact),
            List.of()));
  }

  /** The source's final answer. */
  void unknown(String symbol) {
    apply(0, new MissingQuote(symbol, Detail.UNKNOWN_SYMBOL));
  }

  void set(SetRulesRequest.Builder rules) {
    assertThat(call("root", rules).reason()).isEmpty();
  }

  /** Lets time pass, and all end that is due then, with a restart before every entry. */
  void passTo(long millis) {
    floor.later(millis - floor.now());
    do {
      floor.restart();
    } while (floor.tick().moreIsDue());
  }

  RankingPage ranking() {
    return queries.ask(GetRankingRequest.getDefaultInstance(), RankingPage.parser());
  }

  static List<String> warnings(RankingPage page) {
    return page.getWarningsList().stream()
        .map(warning -> warning.getSymbol() + " " + warning.getReason())
        .toList();
  }

  static SetRulesRequest.Builder rules() {
    return SetRulesRequest.newBuilder();
  }

  static Operation operation(String caller, String user, Message.Builder request) {
    return new Operation.RequestCommand(
        "",
        caller,
        new Call(
            user, 0, request.getDescriptorForType().getFullName(), request.build().toByteString()));
  }

  static String reason(Reply reply) {
    return reply.body() instanceof CallReply call && !call.reason().isEmpty()
        ? call.reason()
        : reply.outcome().name();
  }

  CallReply call(String user, Message.Builder request) {
    return (CallReply) floor.apply(operation("", user, request)).reply().body();
  }

  PlaceOrderRequest.Builder order(String side, long shares, String symbol) {
    return PlaceOrderRequest.newBuilder()
        .setClientId("id" + ids++)
        .setSide(side)
        .setShares(shares)
        .setSymbol(symbol)
        .setType("market");
  }

  Order place(PlaceOrderRequest.Builder request) {
    return Messages.parse(OrderReply.parser(), call("ann", request).bytes()).getOrder();
  }

  Order place(String side, long shares, String symbol) {
    return place(order(side, shares, symbol));
  }

  Order limit(String side, long shares, String symbol, long cents) {
    return place(order(side, shares, symbol).setType("limit").setPriceCents(cents));
  }

  CallReply cancel(Order order) {
    return call("ann", CancelOrderRequest.newBuilder().setId(order.getId()));
  }

  Order now(Order order) {
    return queries
        .ask(GetOrderRequest.newBuilder().setId(order.getId()).build(), OrderReply.parser())
        .getOrder();
  }

  /** A current price, a second later. */
  void quote(String symbol, long cents) {
    floor.later(1_000);
    quote(symbol, cents, floor.now(), floor.now());
  }

  void quote(String symbol, long cents, long fetchedMillis, long sourceMillis) {
    quote("ann", symbol, cents, fetchedMillis, sourceMillis);
  }

  /** The leader's own fetch, a second later, of a price of this age. */
  void scheduled(String symbol, long cents, long ageMillis) {
    floor.later(1_000);
    quote(ClusterNames.SCHEDULE, symbol, cents, floor.now(), floor.now() - ageMillis);
  }

  void quote(String asker, String symbol, long cents, long fetchedMillis, long sourceMillis) {
    floor.apply(
        List.of(
            new Quote(
                symbol,
                cents,
                asker,
                7,
                0,
                fetchedMillis,
                sourceMillis,
                "api:feed",
                "p",
                "k",
                new byte[1])),
        List.of());
  }

  SplitSymbolRequest.Builder split(String symbol, int newShares, int oldShares) {
    return SplitSymbolRequest.newBuilder()
        .setClientId("id" + ids++)
        .setSymbol(symbol)
        .setNewShares(newShares)
        .setOldShares(oldShares);
  }

  /** Begins an action and lets it end, with a restart before every entry. */
  Action act(Message.Builder request) {
    Action action;
    do {
      floor.restart();
      action = Messages.parse(ActionReply.parser(), call("ann", request).bytes()).getAction();
    } while (action.getStatus().equals("running"));
    return action;
  }

  Portfolio portfolio(String user) {
    return queries.ask(GetPortfolioRequest.newBuilder().setUser(user).build(), Portfolio.parser());
  }

  List<Halt> halts() {
    return queries.ask(ListHaltsRequest.getDefaultInstance(), HaltPage.parser()).getHaltsList();
  }
}
