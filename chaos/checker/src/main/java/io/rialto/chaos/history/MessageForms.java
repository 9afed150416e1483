package io.rialto.chaos.history;

import com.google.protobuf.ByteString;
import io.rialto.chaos.history.Fields.Form;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Holding;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.PendingOrder;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.StandingOrder;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.Transaction;
import java.util.HexFormat;

/** The contract's messages as parts of lines; money in cents, times in milliseconds. */
final class MessageForms {

  private static final Form<Holding> HOLDING =
      new Form<>(Holding.getDefaultInstance(), MessageForms::holding);
  private static final Form<PendingOrder> PENDING =
      new Form<>(PendingOrder.getDefaultInstance(), MessageForms::pending);
  private static final Form<StandingOrder> STANDING =
      new Form<>(StandingOrder.getDefaultInstance(), MessageForms::standing);
  private static final Form<Transaction> TRANSACTION =
      new Form<>(Transaction.getDefaultInstance(), MessageForms::transaction);
  private static final Form<Summary> ACCOUNT =
      new Form<>(Summary.getDefaultInstance(), MessageForms::account);

  private MessageForms() {}

  static Command command(Fields fields, Command given) {
    Command.Builder command =
        Command.newBuilder()
            .setKind(CommandKind.valueOf(fields.text("command", given.getKind().name())))
            .setUser(fields.text("user", given.getUser()))
            .setSymbol(fields.text("symbol", given.getSymbol()))
            .setAmountCents(fields.number("amount", given.getAmountCents()))
            .setFilename(fields.text("filename", given.getFilename()))
            .setOrder(fields.number("order", given.getOrder()))
            .setShares(fields.number("shares", given.getShares()))
            .setLimitCents(fields.number("limit", given.getLimitCents()))
            .setNumber(fields.number("number", given.getNumber()));
    MachineCall call = call(fields, given.getCall());
    return (call.getType().isEmpty() ? command : command.setCall(call)).build();
  }

  static MachineCall call(Fields fields, MachineCall given) {
    return MachineCall.newBuilder()
        .setType(fields.text("type", given.getType()))
        .setBody(hex(fields, "body", given.getBody()))
        .build();
  }

  static QueryReply queryReply(Fields fields, QueryReply given) {
    return QueryReply.newBuilder()
        .setReason(fields.text("reason", given.getReason()))
        .setCodeValue((int) fields.number("code", given.getCodeValue()))
        .setMessage(fields.text("message", given.getMessage()))
        .setLogIndex(fields.number("logIndex", given.getLogIndex()))
        .setLogTimeMillis(fields.number("logTime", given.getLogTimeMillis()))
        .setBody(hex(fields, "body", given.getBody()))
        .setTimedOut(fields.flag("timedOut", given.getTimedOut()))
        .setAwaitedAtLogIndex(fields.number("awaitedAt", given.getAwaitedAtLogIndex()))
        .setWoken(fields.flag("woken", given.getWoken()))
        .setMissedWakeUp(fields.flag("missedWakeUp", given.getMissedWakeUp()))
        .build();
  }

  static Reply reply(Fields fields, Reply given) {
    Reply.Builder reply =
        Reply.newBuilder()
            .setCodeValue((int) fields.number("code", given.getCodeValue()))
            .setMessage(fields.text("message", given.getMessage()))
            .setLogIndex(fields.number("logIndex", given.getLogIndex()))
            .setTerm(fields.number("term", given.getTerm()))
            .setLogTimeMillis(fields.number("logTime", given.getLogTimeMillis()))
            .setNumber(fields.number("number", given.getNumber()))
            .setDuplicate(fields.flag("duplicate", given.getDuplicate()))
            .setSymbol(fields.text("symbol", given.getSymbol()))
            .setPriceCents(fields.number("price", given.getPriceCents()))
            .setShares(fields.number("shares", given.getShares()))
            .setAmountCents(fields.number("amount", given.getAmountCents()))
            .setExpiresAtMillis(fields.number("expiresAt", given.getExpiresAtMillis()))
            .setQuoteTimeMillis(fields.number("quoteTime", given.getQuoteTimeMillis()))
            .setCryptokey(fields.text("cryptokey", given.getCryptokey()))
            .setReason(fields.text("reason", given.getReason()))
            .setBody(hex(fields, "body", given.getBody()))
            .setOrder(fields.number("order", given.getOrder()))
            .setNeeded(fields.number("needed", given.getNeeded()))
            .setAvailable(fields.number("available", given.getAvailable()));
    Summary account =
        fields.part("account", given.hasSummary() ? given.getSummary() : null, ACCOUNT);
    return (account == null ? reply : reply.setSummary(account)).build();
  }

  static SummaryReply summaryReply(Fields fields, SummaryReply given) {
    SummaryReply.Builder reply =
        SummaryReply.newBuilder()
            .setCodeValue((int) fields.number("code", given.getCodeValue()))
            .setMessage(fields.text("message", given.getMessage()))
            .setLogIndex(fields.number("logIndex", given.getLogIndex()))
            .setTerm(fields.number("term", given.getTerm()))
            .setLogTimeMillis(fields.number("logTime", given.getLogTimeMillis()));
    Summary account =
        fields.part("account", given.hasSummary() ? given.getSummary() : null, ACCOUNT);
    return (account == null ? reply : reply.setSummary(account)).build();
  }

  static NodeStatus status(Fields fields, NodeStatus given) {
    return NodeStatus.newBuilder()
        .setNodeId(fields.text("node", given.getNodeId()))
        .setRole(Role.valueOf(fields.text("role", given.getRole().name())))
        .setReady(fields.flag("ready", given.getReady()))
        .setTerm(fields.number("term", given.getTerm()))
        .setLeaderId(fields.text("leader", given.getLeaderId()))
        .setAppliedLogIndex(fields.number("logIndex", given.getAppliedLogIndex()))
        .setLogTimeMillis(fields.number("logTime", given.getLogTimeMillis()))
        .setHash(hex(fields, "hash", given.getHash()))
        .setHashAt(hex(fields, "hashAt", given.getHashAt()))
        .setUptimeMillis(fields.number("uptimeMillis", given.getUptimeMillis()))
        .setProcessId(fields.number("processId", given.getProcessId()))
        .setRowForm((int) fields.number("storageFormat", given.getRowForm()))
        .build();
  }

  private static ByteString hex(Fields fields, String field, ByteString given) {
    String hex = fields.text(field, HexFormat.of().formatHex(given.toByteArray()));
    return ByteString.copyFrom(HexFormat.of().parseHex(hex));
  }

  private static Summary account(Fields fields, Summary given) {
    return Summary.newBuilder()
        .setUser(fields.text("user", given.getUser()))
        .setCashCents(fields.number("cash", given.getCashCents()))
        .setAvailableCents(fields.number("available", given.getAvailableCents()))
        .setReservedCents(fields.number("reserved", given.getReservedCents()))
        .addAllHoldings(fields.rows("holdings", given.getHoldingsList(), HOLDING))
        .addAllPendingBuys(fields.rows("pendingBuys", given.getPendingBuysList(), PENDING))
        .addAllPendingSells(fields.rows("pendingSells", given.getPendingSellsList(), PENDING))
        .addAllBuyTriggers(fields.rows("buyTriggers", given.getBuyTriggersList(), STANDING))
        .addAllSellTriggers(fields.rows("sellTriggers", given.getSellTriggersList(), STANDING))
        .addAllTransactions(fields.rows("transactions", given.getTransactionsList(), TRANSACTION))
        .build();
  }

  private static Holding holding(Fields row, Holding given) {
    Holding.Builder holding =
        Holding.newBuilder()
            .setSymbol(row.text("symbol", given.getSymbol()))
            .setShares(row.number("shares", given.getShares()))
            .setAvailable(row.number("available", given.getAvailable()))
            .setReserved(row.number("reserved", given.getReserved()));
    // Every share costs a cent or more, so 0 stands for a cost that is not known.
    long costCents = row.addedNumber("cost", given.getCostCents());
    return (costCents == 0 ? holding : holding.setCostCents(costCents)).build();
  }

  private static PendingOrder pending(Fields row, PendingOrder given) {
    return PendingOrder.newBuilder()
        .setSymbol(row.text("symbol", given.getSymbol()))
        .setShares(row.number("shares", given.getShares()))
        .setPriceCents(row.number("price", given.getPriceCents()))
        .setAmountCents(row.number("amount", given.getAmountCents()))
        .setExpiresAtMillis(row.number("expiresAt", given.getExpiresAtMillis()))
        .setOrder(row.addedNumber("order", given.getOrder()))
        .build();
  }

  private static StandingOrder standing(Fields row, StandingOrder given) {
    StandingOrder.Builder order =
        StandingOrder.newBuilder()
            .setSymbol(row.text("symbol", given.getSymbol()))
            .setAmountCents(row.number("amount", given.getAmountCents()));
    long triggerCents = row.number("trigger", given.getTriggerCents());
    if (triggerCents != 0) {
      order.setTriggerCents(triggerCents);
    }
    return order.setShares(row.number("shares", given.getShares())).build();
  }

  private static Transaction transaction(Fields row, Transaction given) {
    return Transaction.newBuilder()
        .setSymbol(row.text("symbol", given.getSymbol()))
        .setLogIndex(row.number("logIndex", given.getLogIndex()))
        .setLogTimeMillis(row.number("logTime", given.getLogTimeMillis()))
        .setNumber(row.number("number", given.getNumber()))
        .setCommandValue((int) row.number("command", given.getCommandValue()))
        .setAmountCents(row.number("amount", given.getAmountCents()))
        .setResultValue((int) row.number("result", given.getResultValue()))
        .build();
  }
}
