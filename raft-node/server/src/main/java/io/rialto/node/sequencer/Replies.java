package io.rialto.node.sequencer;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.WatchedQuote;
import io.rialto.node.ops.Limits;
import io.rialto.node.plugged.PluggedReply;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.EndSessionReply;
import io.rialto.proto.trading.Holding;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.PendingOrder;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.StandingOrder;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.Transaction;

/** Turns what the machine and the ingress answer into the contract's messages. */
public final class Replies {

  private Replies() {}

  public static Reply reply(Result result) {
    io.rialto.node.machine.chassis.Reply reply = result.reply();
    Figures figures = Figures.in(reply);
    Reply.Builder message =
        Reply.newBuilder()
            .setCode(code(reply.outcome()))
            .setMessage(reply.message())
            .setLogIndex(reply.index())
            .setTerm(reply.term())
            .setLogTimeMillis(reply.logTimeMillis())
            .setNumber(reply.number())
            .setDuplicate(result.duplicate())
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
            .setAvailable(figures.available())
            .setRetryAfterMillis(retryAfterMillis(reply.outcome()));
    if (result.shown() instanceof io.rialto.node.machine.trading.Summary shown) {
      message.setSummary(summary(shown));
    }
    if (reply.body() instanceof PluggedReply own) {
      message.setBody(own.bytes());
    }
    return message.build();
  }

  /** The machine knows no clock of ours, so the hints for what it sends back are given here. */
  private static int retryAfterMillis(Outcome outcome) {
    if (outcome == Outcome.OVERLOADED) {
      return Limits.RETRY_OVERLOADED_MILLIS;
    }
    return outcome == Outcome.PREDECESSOR_MISSING ? Limits.RETRY_SOON_MILLIS : 0;
  }

  public static Reply reply(Refusal refusal) {
    return refused(Reply.newBuilder(), refusal)
        .setClusterTimeMillis(refusal.clusterTimeMillis())
        .build();
  }

  public static OpenSessionReply openSessionReply(Result result) {
    io.rialto.node.machine.chassis.Reply reply = result.reply();
    return OpenSessionReply.newBuilder()
        .setCode(code(reply.outcome()))
        .setMessage(reply.message())
        .setLogIndex(reply.index())
        .setTerm(reply.term())
        .setLogTimeMillis(reply.logTimeMillis())
        .setSession(reply.session())
        .build();
  }

  public static OpenSessionReply openSessionReply(Refusal refusal) {
    return refused(OpenSessionReply.newBuilder(), refusal).build();
  }

  public static EndSessionReply endSessionReply(Refusal refusal) {
    return refused(EndSessionReply.newBuilder(), refusal).build();
  }

  public static QueryReply queryReply(Answer answer, AppliedMark read, long clusterLife) {
    return QueryReply.newBuilder()
        .setCode(code(answer.outcome()))
        .setMessage(answer.message())
        .setBody(PluggedReply.bytesOf(answer.body()))
        .setLogIndex(read.index())
        .setTerm(read.term())
        .setLogTimeMillis(read.logTimeMillis())
        .setClusterLife(clusterLife)
        .build();
  }

  /** A read's refusal, of a kind of reply, names the cluster's life. */
  @SuppressWarnings("unchecked")
  public static <R extends Message> R refusedRead(R kind, Refusal refusal, long clusterLife) {
    Message.Builder reply = refused(kind.newBuilderForType(), refusal);
    set(reply, "cluster_life", clusterLife);
    return (R) reply.build();
  }

  /** Sets what each reply of the contract has for refusals, by the fields' names. */
  public static <B extends Message.Builder> B refused(B reply, Refusal refusal) {
    set(reply, "code", refusal.code().getValueDescriptor());
    set(reply, "message", refusal.message());
    set(reply, "retry_after_millis", refusal.retryAfterMillis());
    if (refusal.leader() != null) {
      set(reply, "leader", refusal.leader());
    }
    return reply;
  }

  /** The same, of a kind of reply. */
  @SuppressWarnings("unchecked")
  public static <R extends Message> R refused(R kind, Refusal refusal) {
    return (R) refused(kind.newBuilderForType(), refusal).build();
  }

  /** Sets what each reply has for results. */
  public static <B extends Message.Builder> B marked(B reply, Outcome outcome, String message) {
    set(reply, "code", code(outcome).getValueDescriptor());
    set(reply, "message", message);
    return reply;
  }

  private static void set(Message.Builder reply, String field, Object value) {
    reply.setField(reply.getDescriptorForType().findFieldByName(field), value);
  }

  /** The machine's outcomes have the contract's numbers. */
  public static ResultCode code(Outcome outcome) {
    return ResultCode.forNumber(outcome.number());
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
        .setLogIndex(line.index())
        .setLogTimeMillis(line.logTimeMillis())
        .setNumber(line.number())
        .setCommand(CommandKind.forNumber(line.kind().number()))
        .setSymbol(line.symbol())
        .setAmountCents(line.amountCents())
        .setResult(code(line.outcome()))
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
