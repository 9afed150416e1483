package io.rialto.node.model;

import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.model.NaiveCalls.Verdict;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;

/** Orders, by docs/concepts/orders.md. */
final class NaiveOrders {
  private NaiveOrders() {}

  static PlaceOrderRequest sample(RandomCalls random) {
    String type = random.of("market", "limit", "limit", "stop", "stop");
    return PlaceOrderRequest.newBuilder()
        .setClientId(random.clientId())
        .setSymbol(random.commands.symbol())
        .setSide(random.of("buy", "buy", "sell"))
        .setType(type)
        .setShares(random.of(1L, 1L, 2L, 7L, random.commands.amount()))
        .setPriceCents(type.equals("market") ? 0 : random.commands.price())
        .setExpiresMillis(
            random.of(
                0L,
                0L,
                0L,
                random.now - 1,
                random.now,
                (random.now / 20_000 + 1) * 20_000,
                (random.now / 20_000 + 1) * 20_000))
        .build();
  }

  static Verdict place(NaiveCalls call, PlaceOrderRequest request) {
    Order.Builder order =
        Order.newBuilder()
            .setId(call.id())
            .setClientId(request.getClientId())
            .setUser(call.user())
            .setSymbol(request.getSymbol())
            .setSide(request.getSide())
            .setShares(request.getShares())
            .setType(request.getType())
            .setPriceCents(request.getPriceCents())
            .setExpiresMillis(request.getExpiresMillis())
            .setCreatedMillis(call.now())
            .setStatus("open");
    Verdict verdict = open(call, order);
    if (verdict.outcome() != Outcome.OK) {
      order
          .setStatus("rejected")
          .setReason(verdict.reason())
          .setEndedMillis(call.now())
          .setReservedCents(0);
      call.audit().order(call.number(), order.build());
    }
    return call.receipts().keep(call.user(), request, verdict, order.build());
  }

  private static Verdict open(NaiveCalls call, Order.Builder order) {
    NaiveAccount account = call.account();
    NaiveQuotes.Held quote = call.rules().quotes().valid(order.getSymbol(), call.now());
    boolean isMarket = order.getType().equals("market");
    if (account == null) {
      return Verdict.rejected(Outcome.UNKNOWN_USER);
    }
    if (isExpired(order.build(), call.now())) {
      return Verdict.rejected("ALREADY_EXPIRED");
    }
    if (isMarket && quote == null) {
      return Verdict.rejected(Outcome.NO_VALID_QUOTE);
    }
    BigInteger worth = worth(order.build(), isMarket ? quote.priceCents() : order.getPriceCents());
    if (worth.compareTo(BigInteger.TWO.pow(53)) > 0) {
      return Verdict.rejected(Outcome.BALANCE_LIMIT);
    }
    StandingOrder open = resting(call, order, worth);
    if (open.amountCents() > account.availableCents()) {
      return Verdict.lacking(
          Outcome.INSUFFICIENT_FUNDS, open.amountCents(), account.availableCents());
    }
    if (open.reservedShares() > account.availableShares(open.symbol())) {
      return Verdict.lacking(
          Outcome.INSUFFICIENT_SHARES,
          open.reservedShares(),
          account.availableShares(open.symbol()));
    }
    boolean fills = isMarket || (quote != null && NaiveFiring.reaches(open, quote.priceCents()));
    Verdict verdict = fills ? mayFill(account, open.placed(), quote.priceCents()) : Verdict.DONE;
    if (verdict.outcome() == Outcome.OK) {
      account.openOrders.add(open);
      call.audit().order(call.number(), open.placed());
      call.audit().cash(call.number(), call.user(), false, open.amountCents());
      if (fills) {
        execute(account, open, quote.priceCents(), call.now(), call.audit());
      }
    }
    return verdict;
  }

  private static StandingOrder resting(NaiveCalls call, Order.Builder order, BigInteger worth) {
    boolean buys = order.getSide().equals("buy");
    BigDecimal factor = new BigDecimal(order.getType().equals("stop") ? "1.05" : "1");
    order.setReservedCents(
        buys
            ? new BigDecimal(worth)
                .multiply(factor)
                .setScale(0, RoundingMode.CEILING)
                .longValueExact()
            : 0);
    boolean awaitsAFall =
        List.of("limit buy", "stop sell").contains(order.getType() + " " + order.getSide());
    return new StandingOrder(
        awaitsAFall ? CommandKind.SET_BUY_TRIGGER : CommandKind.SET_SELL_TRIGGER,
        call.user(),
        order.getSymbol(),
        order.getReservedCents(),
        new StandingOrder.Arming(
            order.getPriceCents(), buys ? 0 : order.getShares(), call.number(), call.place()),
        order.build());
  }

  static Verdict cancel(NaiveCalls call, CancelOrderRequest request) {
    Order order =
        call.receipts().orders(call.user(), call.account()).stream()
            .filter(each -> each.getId().equals(request.getId()))
            .findAny()
            .orElse(null);
    if (order == null) {
      return Verdict.rejected("NO_SUCH_ORDER");
    }
    if (order.getStatus().equals("open")) {
      // A cancel's events have its own transaction number.
      StandingOrder open =
          new StandingOrder(
              null,
              call.user(),
              order.getSymbol(),
              order.getReservedCents(),
              new StandingOrder.Arming(0, 0, call.number(), call.place()),
              order);
      return Verdict.done(reply(end(call.account(), open, "canceled", call.now(), call.audit())));
    }
    return order.getStatus().equals("canceled")
        ? Verdict.DONE.with(reply(order), true)
        : Verdict.rejected(order.getStatus().equals("filled") ? "ORDER_FILLED" : "ORDER_ENDED")
            .with(reply(order), false);
  }

  static OrderReply reply(Order order) {
    return OrderReply.newBuilder().setOrder(order).build();
  }

  static boolean isExpired(Order order, long now) {
    return order != null && order.getExpiresMillis() > 0 && now > order.getExpiresMillis();
  }

  static void execute(
      NaiveAccount account, StandingOrder open, long price, long millis, NaiveAudit audit) {
    Order order = open.placed();
    long number = open.arming().number();
    Verdict verdict = mayFill(account, order, price);
    if (verdict.outcome() != Outcome.OK) {
      close(
          account,
          open,
          order.toBuilder().setStatus("rejected").setReason(verdict.reason()),
          millis,
          audit);
      audit.cash(number, open.user(), true, open.amountCents());
      return;
    }
    close(
        account,
        open,
        order.toBuilder().setStatus("filled").setFillPriceCents(price),
        millis,
        audit);
    long cents = worth(order, price).longValueExact();
    boolean buys = order.getSide().equals("buy");
    account.movements.add(buys ? -cents : cents);
    if (buys) {
      account.buyShares(open.symbol(), order.getShares(), cents);
    } else {
      account.sellShares(open.symbol(), order.getShares());
    }
    audit.system(
        number,
        buys ? CommandKind.SET_BUY_TRIGGER : CommandKind.SET_SELL_TRIGGER,
        open.user(),
        open.symbol(),
        cents);
    audit.cash(number, open.user(), true, buys ? open.amountCents() - cents : cents);
  }

  static Order end(
      NaiveAccount account, StandingOrder open, String status, long now, NaiveAudit audit) {
    Order ended = close(account, open, open.placed().toBuilder().setStatus(status), now, audit);
    audit.cash(open.arming().number(), open.user(), true, open.amountCents());
    return ended;
  }

  private static Order close(
      NaiveAccount account, StandingOrder open, Order.Builder end, long millis, NaiveAudit audit) {
    Order ended = end.setEndedMillis(millis).setReservedCents(0).build();
    account.openOrders.removeIf(each -> each.placed().equals(open.placed()));
    account.endedOrders.put(ended.getId(), ended);
    audit.order(open.arming().number(), ended);
    return ended;
  }

  private static Verdict mayFill(NaiveAccount account, Order order, long price) {
    if (order.getSide().equals("sell")) {
      return account.hasRoomForMoney(worth(order, price))
          ? Verdict.DONE
          : Verdict.rejected(Outcome.BALANCE_LIMIT);
    }
    if (worth(order, price).compareTo(BigInteger.valueOf(order.getReservedCents())) > 0) {
      return Verdict.rejected("PRICE_BEYOND_RESERVE");
    }
    return account.hasRoomForShares(order.getSymbol(), order.getShares())
        ? Verdict.DONE
        : Verdict.rejected(Outcome.SHARES_LIMIT);
  }

  private static BigInteger worth(Order order, long price) {
    return BigInteger.valueOf(order.getShares()).multiply(BigInteger.valueOf(price));
  }
}
