package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Order;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The life of an order (docs/concepts/orders.md). An open one is a trigger in the {@link
 * TriggerBook}, and has its turn in the same rounds as those of the 16 commands.
 */
final class OrderRules {
  private final Rows rows;
  private final Accounts accounts;
  private final QuoteBoard quotes;
  private final TriggerBook book;
  private final Receipts receipts;
  private Map<String, Detail> missingQuotes = Collections.emptySortedMap();

  OrderRules(Rows rows, Accounts accounts, QuoteBoard quotes, TriggerBook book, Receipts receipts) {
    this.rows = rows;
    this.accounts = accounts;
    this.quotes = quotes;
    this.book = book;
    this.receipts = receipts;
  }

  /** An entry's commands follow; the price source has said why these symbols have no price. */
  void beginEntry(Map<String, Detail> missing) {
    missingQuotes = missing;
  }

  /** The triggers of a user's open orders, oldest first. */
  static List<ArmedTrigger> open(StateReader state, String user) {
    List<ArmedTrigger> open = new ArrayList<>();
    long count = ReceiptCounts.of(state, user).openOrders();
    if (count > 0) {
      ReceiptFolder.ofOrders(state, user)
          .openOrders("", trigger -> open.add(trigger) && open.size() < count);
    }
    Collections.reverse(open);
    return open;
  }

  static Order orderOf(StateReader state, ArmedTrigger trigger) {
    Order order =
        ReceiptFolder.orderIn(ReceiptFolder.ofOrders(state, trigger.user()).at(trigger.position()));
    if (!order.getStatus().equals(Orders.OPEN)) {
      throw new IllegalStateException(
          "armed is " + trigger + ", but its order is " + order.getStatus());
    }
    return order;
  }

  /** Decides a new order whose client id is free. */
  Answer place(Order asked, Invocation call) {
    receipts.bind(folder(asked), asked.getClientId(), call.position());
    HeldQuote quote = quotes.newest(asked.getSymbol());
    long quotedCents =
        quote != null && quote.isValidAt(call.trail().moment()) ? quote.priceCents() : 0;
    boolean isMarket = asked.getType().equals(Orders.MARKET);
    long basisCents = isMarket ? quotedCents : asked.getPriceCents();
    Optional<Answer> unfit = unfit(asked, basisCents, call);
    if (unfit.isPresent()) {
      return reject(asked, unfit.get(), call);
    }
    Order order = Orders.withReserve(asked, basisCents);
    ArmedTrigger trigger = Orders.trigger(order, call.number());
    boolean fillsNow = isMarket || (quotedCents > 0 && trigger.isReachedBy(quotedCents));
    Account account = call.account();
    Optional<Answer> rejection =
        Orders.shortage(account, order)
            .or(
                () ->
                    fillsNow ? Orders.obstacle(account, order, quotedCents) : tooMany(call.user()));
    if (rejection.isPresent()) {
      return reject(order, rejection.get(), call);
    }
    account.reserve(Orders.reserve(order));
    call.trail().order(call.number(), account, order);
    call.trail().reserved(call.number(), account, Orders.reserve(order));
    if (!fillsNow) {
      return rest(order, trigger);
    }
    Order filled = Orders.execute(account, order, quotedCents, call.timeMillis());
    return recordEnd(account, order, filled, call.number(), call.trail());
  }

  private Optional<Answer> unfit(Order order, long basisCents, Invocation call) {
    String symbol = order.getSymbol();
    if (call.account() == null) {
      return Optional.of(Rejections.unknownUser(call.user()));
    }
    if (Orders.isExpiredAt(order, call.timeMillis())) {
      return Optional.of(
          CallReply.rejected(
              "ALREADY_EXPIRED",
              "expires is "
                  + order.getExpiresMillis()
                  + ", and log time is "
                  + call.timeMillis()
                  + " (milliseconds since 1970)"));
    }
    if (basisCents == 0) {
      return Optional.of(
          missingQuotes.containsKey(symbol)
              ? Rejections.missingQuote(symbol, missingQuotes.get(symbol))
              : Rejections.noValidQuote(symbol, quotes.newest(symbol), call.trail().moment()));
    }
    return Orders.tooValuable(order, basisCents);
  }

  private Optional<Answer> tooMany(String user) {
    return ReceiptCounts.of(rows, user).openOrders() < MachineLimits.OPEN_ORDERS_MAX
        ? Optional.empty()
        : Optional.of(
            CallReply.rejected(
                "TOO_MANY_OPEN_ORDERS",
                "an account has at most " + MachineLimits.OPEN_ORDERS_MAX + " open orders"));
  }

  private Answer reject(Order order, Answer why, Invocation call) {
    Order rejected = Orders.rejected(order, why, call.timeMillis());
    call.trail().order(call.number(), call.account(), rejected);
    Answer receipt = Orders.answer(why, rejected);
    receipts.keepEnded(folder(order), call.position(), receipt);
    return receipt;
  }

  private Answer rest(Order order, ArmedTrigger trigger) {
    book.arm(trigger);
    rows.put(
        Table.OPEN_ORDERS,
        folder(order).key(trigger.position()),
        trigger.pack(new RowEncoder()).toBytes());
    ReceiptCounts.add(rows, order.getUser(), 0, 1);
    Answer receipt = Orders.answer(Answer.done(), order);
    receipts.keepOpen(folder(order), trigger.position(), receipt);
    return receipt;
  }

  /** The order must be open. */
  Order cancel(Order order, Invocation call) {
    byte[] row = rows.get(Table.OPEN_ORDERS, folder(order).key(Orders.position(order)));
    takeOut(ArmedTrigger.unpack(new RowDecoder(row)));
    Order canceled = Orders.release(call.account(), order, Orders.CANCELED, call.timeMillis());
    recordEnd(call.account(), order, canceled, call.number(), call.trail());
    return canceled;
  }

  /** An order's turn in a round always ends it. */
  void turn(Account account, ArmedTrigger trigger, Round round, Trail trail) {
    if (trigger.expiresBefore(round.timeMillis())) {
      expire(trigger, trail);
      return;
    }
    Order order = takeOut(trigger);
    Order ended = Orders.execute(account, order, round.priceCents(), round.timeMillis());
    recordEnd(account, order, ended, trigger.number(), trail);
    trail.deferred(trigger.number(), account, round);
  }

  boolean isExpiryDue(Moment moment) {
    return book.nextExpired(moment.logTimeMillis()) != null;
  }

  /** Ends so many expired orders at most, and returns how many. No round may be unfinished. */
  int expire(int most, Trail trail) {
    int ended = 0;
    while (ended < most && isExpiryDue(trail.moment())) {
      expire(book.nextExpired(trail.moment().logTimeMillis()), trail);
      ended++;
    }
    return ended;
  }

  /** Ends a user's expired orders. None of them may await its turn. */
  void expire(Account account, Trail trail) {
    if (isExpiryDue(trail.moment())) {
      for (ArmedTrigger trigger : open(rows, account.user())) {
        if (trigger.expiresBefore(trail.moment().logTimeMillis())) {
          expire(trigger, trail);
        }
      }
    }
  }

  private void expire(ArmedTrigger trigger, Trail trail) {
    Account account = accounts.get(trigger.user());
    Order order = takeOut(trigger);
    Order expired = Orders.release(account, order, Orders.EXPIRED, trail.moment().logTimeMillis());
    recordEnd(account, order, expired, trigger.number(), trail);
  }

  private Order takeOut(ArmedTrigger trigger) {
    Order order = orderOf(rows, trigger);
    book.disarm(trigger);
    rows.delete(Table.OPEN_ORDERS, folder(order).key(trigger.position()));
    ReceiptCounts.add(rows, order.getUser(), 0, -1);
    return order;
  }

  private Answer recordEnd(Account account, Order open, Order ended, long number, Trail trail) {
    trail.order(number, account, ended);
    if (ended.getStatus().equals(Orders.FILLED)) {
      trail.fired(
          number,
          account,
          Orders.reserve(open),
          ended.getShares(),
          ended.getShares() * ended.getFillPriceCents());
    } else {
      trail.unreserved(number, account, Orders.reserve(open));
    }
    Answer receipt = Orders.answer(Answer.done(), ended);
    receipts.keepEnded(folder(ended), Orders.position(ended), receipt);
    return receipt;
  }

  private ReceiptFolder folder(Order order) {
    return ReceiptFolder.ofOrders(rows, order.getUser());
  }
}
