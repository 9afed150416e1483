package io.rialto.node.trading;

import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.WatchedQuote;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Holding;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.PendingOrder;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.StandingOrder;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.Transaction;

/** Turns what trading answers into gRPC messages. */
public final class TradingReplies {
  private TradingReplies() {}

  public static Reply reply(Result result) {
    Figures figures = Figures.in(result.reply());
    Reply.Builder message =
        Replies.envelope(result)
            .setSymbol(figures.symbol())
            .setPriceCents(figures.priceCents())
            .setShares(figures.shares())
            .setAmountCents(figures.amountCents())
            .setExpiresAtMillis(figures.expiresAtMillis())
            .setQuoteTimeMillis(figures.quoteTimeMillis())
            .setCryptokey(figures.cryptokey())
            .setSourceTimeMillis(figures.sourceTimeMillis())
            .setDetailValue(figures.detail().number())
            .setOrder(figures.order())
            .setNeeded(figures.needed())
            .setAvailable(figures.available());
    if (result.shown() instanceof io.rialto.node.machine.trading.Summary shown) {
      message.setSummary(summary(shown));
    }
    if (result.reply().body() instanceof CallReply call) {
      message
          .setBody(call.bytes())
          .setReason(call.reason())
          .setNeeded(call.needed())
          .setAvailable(call.available())
          .setDuplicate(result.duplicate() || call.isRepeat());
    }
    if (message.getReason().isEmpty() && message.getDetailValue() != 0) {
      message.setReason(message.getDetail().name());
    }
    return message.build();
  }

  public static Summary summary(io.rialto.node.machine.trading.Summary summary) {
    Summary.Builder message =
        Summary.newBuilder()
            .setUser(summary.user())
            .setCashCents(summary.cashCents())
            .setAvailableCents(summary.availableCents())
            .setReservedCents(summary.reservedCents());
    summary.holdings().forEach(line -> message.addHoldings(holding(line)));
    summary.pendingBuys().forEach(line -> message.addPendingBuys(pending(line)));
    summary.pendingSells().forEach(line -> message.addPendingSells(pending(line)));
    summary.buyTriggers().forEach(line -> message.addBuyTriggers(standing(line)));
    summary.sellTriggers().forEach(line -> message.addSellTriggers(standing(line)));
    summary.transactions().forEach(line -> message.addTransactions(transaction(line)));
    return message.build();
  }

  private static Holding holding(io.rialto.node.machine.trading.Summary.HoldingLine line) {
    Holding.Builder message =
        Holding.newBuilder()
            .setSymbol(line.symbol())
            .setShares(line.shares())
            .setAvailable(line.available())
            .setReserved(line.reserved());
    return (line.costCents() < 0 ? message : message.setCostCents(line.costCents())).build();
  }

  private static PendingOrder pending(io.rialto.node.machine.trading.Summary.PendingLine line) {
    return PendingOrder.newBuilder()
        .setSymbol(line.symbol())
        .setShares(line.shares())
        .setPriceCents(line.priceCents())
        .setAmountCents(line.amountCents())
        .setExpiresAtMillis(line.expiresAtMillis())
        .setOrder(line.order())
        .build();
  }

  private static StandingOrder standing(io.rialto.node.machine.trading.Summary.StandingLine line) {
    StandingOrder.Builder message =
        StandingOrder.newBuilder()
            .setSymbol(line.symbol())
            .setAmountCents(line.amountCents())
            .setShares(line.shares());
    if (line.triggerCents() != 0) {
      message.setTriggerCents(line.triggerCents());
    }
    return message.build();
  }

  private static Transaction transaction(
      io.rialto.node.machine.trading.Summary.TransactionLine line) {
    return Transaction.newBuilder()
        .setShares(line.shares())
        .setLogIndex(line.index())
        .setLogTimeMillis(line.logTimeMillis())
        .setNumber(line.number())
        .setCommand(CommandKind.forNumber(line.kind().number()))
        .setSymbol(line.symbol())
        .setAmountCents(line.amountCents())
        .setResult(Replies.code(line.outcome()))
        .build();
  }

  public static LatestQuote latestQuote(WatchedQuote quote) {
    return LatestQuote.newBuilder()
        .setSymbol(quote.symbol())
        .setPriceCents(quote.priceCents())
        .setQuoteTimeMillis(quote.timeMillis())
        .setSourceTimeMillis(quote.sourceTimeMillis())
        .build();
  }
}
