package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import java.util.List;
import java.util.Optional;

/** What an order's terms mean, and what it does to its account. Stores and audits nothing. */
final class Orders {
  static final String MARKET = "market";
  static final String STOP = "stop";
  static final List<String> TYPES = List.of(MARKET, "limit", STOP);
  static final List<String> SIDES = List.of("buy", "sell");

  static final String OPEN = "open";
  static final String FILLED = "filled";
  static final String CANCELED = "canceled";
  static final String EXPIRED = "expired";
  static final String REJECTED = "rejected";
  static final List<String> STATUSES = List.of(OPEN, FILLED, CANCELED, EXPIRED, REJECTED);

  private Orders() {}

  static Side side(String word) {
    return word.equals("buy") ? Side.BUY : Side.SELL;
  }

  static boolean isBuy(Order order) {
    return side(order.getSide()) == Side.BUY;
  }

  static LogPosition position(Order order) {
    return LogPosition.ofId(order.getId()).orElseThrow();
  }

  static boolean isExpiredAt(Order order, long millis) {
    return order.getExpiresMillis() != 0 && order.getExpiresMillis() < millis;
  }

  /**
   * A stop order waits for the opposite move of the price, so it stands on the book's other side.
   */
  static ArmedTrigger trigger(Order order, long number) {
    LogPosition position = position(order);
    return new ArmedTrigger(
        order.getSymbol(),
        isBuy(order) != order.getType().equals(STOP) ? Side.BUY : Side.SELL,
        order.getPriceCents(),
        position.index(),
        position.place(),
        order.getUser(),
        number,
        order.getExpiresMillis() == 0 ? ArmedTrigger.NEVER : order.getExpiresMillis());
  }

  /** The order with its reserve, if it is a buy. Its worth must be within the cap on balances. */
  static Order withReserve(Order order, long priceCents) {
    long worth = order.getShares() * priceCents;
    long margin =
        order.getType().equals(STOP)
            ? (worth * MachineLimits.RESERVE_MARGIN_PERCENT + 99) / 100
            : 0;
    return isBuy(order) ? order.toBuilder().setReservedCents(worth + margin).build() : order;
  }

  static Optional<Answer> shortage(Account account, Order order) {
    if (isBuy(order)) {
      return order.getReservedCents() > account.availableCents()
          ? Optional.of(
              Rejections.insufficientFunds(order.getReservedCents(), account.availableCents()))
          : Optional.empty();
    }
    long available = account.holding(order.getSymbol()).available();
    return order.getShares() > available
        ? Optional.of(Rejections.insufficientShares(order.getShares(), available))
        : Optional.empty();
  }

  static Optional<Answer> tooValuable(Order order, long priceCents) {
    return order.getShares() > MachineLimits.BALANCE_MAX_CENTS / priceCents
        ? Optional.of(Rejections.tooValuable(order.getShares(), priceCents))
        : Optional.empty();
  }

  /** Why the order cannot fill at a price that reaches it. */
  static Optional<Answer> obstacle(Account account, Order order, long priceCents) {
    long shares = order.getShares();
    if (!isBuy(order)) {
      return tooValuable(order, priceCents)
          .or(
              () ->
                  account.hasRoomFor(shares * priceCents)
                      ? Optional.empty()
                      : Optional.of(Rejections.balanceLimit(account, shares * priceCents)));
    }
    if (priceCents > order.getReservedCents() / shares) {
      return Optional.of(
          CallReply.rejected(
              "PRICE_BEYOND_RESERVE",
              "at "
                  + Cents.text(priceCents)
                  + " a share, the order costs more than its reserve of "
                  + Cents.text(order.getReservedCents())));
    }
    Holding holding = account.holding(order.getSymbol());
    return holding.hasRoomFor(shares)
        ? Optional.empty()
        : Optional.of(Rejections.sharesLimit(holding, shares));
  }

  /** Fills an open order at a price that reaches it, or ends it as rejected. */
  static Order execute(Account account, Order order, long priceCents, long millis) {
    Optional<Answer> obstacle = obstacle(account, order, priceCents);
    if (obstacle.isPresent()) {
      account.unreserve(reserve(order));
      return rejected(order, obstacle.get(), millis);
    }
    account.spend(reserve(order), order.getShares(), order.getShares() * priceCents);
    return ended(order, FILLED, millis).setFillPriceCents(priceCents).build();
  }

  /** Ends an open order without a fill. */
  static Order release(Account account, Order order, String status, long millis) {
    account.unreserve(reserve(order));
    return ended(order, status, millis).build();
  }

  static Order rejected(Order order, Answer why, long millis) {
    return ended(order, REJECTED, millis).setReason(CallReply.reasonOf(why)).build();
  }

  static Reserve reserve(Order order) {
    return new Reserve(
        side(order.getSide()), order.getSymbol(), order.getReservedCents(), order.getShares());
  }

  static Answer answer(Answer verdict, Order order) {
    return CallReply.with(verdict, OrderReply.newBuilder().setOrder(order).build());
  }

  static Answer noSuchOrder() {
    return CallReply.rejected("NO_SUCH_ORDER", "there is no order with this id");
  }

  private static Order.Builder ended(Order order, String status, long millis) {
    return order.toBuilder().setStatus(status).setEndedMillis(millis).clearReservedCents();
  }
}
