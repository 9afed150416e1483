package io.rialto.node.trading;

import io.rialto.node.application.AuditXml;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Terms;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.shape.Money;
import java.util.Base64;

/** Writes trading's audit events as the course's schema has them, with fields in its order. */
public record TradingXml(AuditXml xml) {

  public void write(AuditEvent event) {
    switch (event) {
      case AuditEvent.UserCommand command -> write(command);
      case AuditEvent.QuoteServer quote -> write(quote);
      case AuditEvent.AccountTransaction transaction -> write(transaction);
      case AuditEvent.SystemEvent system -> write(system);
      case AuditEvent.ErrorEvent error -> write(error);
      case AuditEvent.CommandTerms terms -> write(terms);
      case AuditEvent.Fill fill -> write(fill);
      case AuditEvent.TypedCall call -> write(call);
      case AuditEvent.OrderChange change -> write(change);
      case AuditEvent.TransferMade made -> write(made);
      case AuditEvent.Adjustment adjustment -> write(adjustment);
      case AuditEvent.HaltChange change -> write(change);
      case AuditEvent.FeedNote _ ->
          throw new IllegalStateException("only the event feed shows " + event);
    }
  }

  private void write(AuditEvent.UserCommand event) {
    begin("userCommand", event);
    xml.field("command", event.command().name());
    xml.text("username", event.user());
    xml.text("stockSymbol", event.symbol());
    xml.text("filename", event.filename());
    money("funds", event.fundsCents());
    xml.end("userCommand");
  }

  private void write(AuditEvent.CommandTerms event) {
    Terms terms = event.terms();
    String words =
        (terms.order() == 0 ? "" : " order=" + terms.order())
            + (terms.shares() == 0 ? "" : " shares=" + terms.shares())
            + (terms.limitCents() == 0 ? "" : " limit=" + Money.format(terms.limitCents()));
    debug(event, event.command(), "", words.strip());
  }

  private void write(AuditEvent.TypedCall event) {
    String request = Base64.getEncoder().encodeToString(event.request().toByteArray());
    debug(event, event.command(), "", "call=" + event.type() + " request=" + request);
  }

  private void write(AuditEvent.Fill event) {
    debug(event, event.command(), event.symbol(), "filled=" + event.shares());
  }

  /** The client id comes last, because it may hold anything. */
  private void write(AuditEvent.OrderChange event) {
    Order order = event.order();
    debug(
        event,
        event.command(),
        order.getSymbol(),
        "order="
            + order.getId()
            + term("status", order.getStatus())
            + term("type", order.getType())
            + term("shares", Long.toString(order.getShares()))
            + moneyTerm("price", order.getPriceCents())
            + moneyTerm("fill", order.getFillPriceCents())
            + term("fills", order.getNextPrice() ? "next-price" : "")
            + timeTerm("until", order.getFillsUntilMillis())
            + timeTerm("cancelRequested", order.getCancelRequestedMillis())
            + timeTerm("priceTime", order.getFillPriceTimeMillis())
            + term("reason", order.getReason())
            + term("clientId", order.getClientId()));
  }

  private void write(AuditEvent.TransferMade event) {
    Transfer transfer = event.transfer();
    debug(
        event,
        CommandKind.ADD,
        "",
        "transfer="
            + transfer.getId()
            + term("status", transfer.getTakenBack() ? "taken-back" : transfer.getStatus())
            + term("type", transfer.getType())
            + moneyTerm("amount", transfer.getAmountCents())
            + term("reason", transfer.getReason())
            + term("clientId", transfer.getClientId()));
  }

  private void write(AuditEvent.Adjustment event) {
    Action action = event.action();
    debug(
        event,
        CommandKind.ADD,
        event.symbol(),
        "action="
            + action.getId()
            + term("type", action.getType())
            + term(
                "ratio",
                action.getNewShares() == 0
                    ? ""
                    : action.getNewShares() + ":" + action.getOldShares())
            + moneyTerm("price", action.getCashPriceCents())
            + term("sharesChange", Long.toString(event.shares()))
            + term("clientId", action.getClientId()));
  }

  private void write(AuditEvent.HaltChange event) {
    Halt halt = event.halt();
    debug(
        event,
        CommandKind.QUOTE,
        "",
        (event.isResume() ? "resume=" : "halt=")
            + halt.getSymbol()
            + term("reason", halt.getReason())
            + moneyTerm("from", halt.getFromPriceCents())
            + moneyTerm("to", halt.getToPriceCents())
            + term("action", halt.getActionId()));
  }

  private void write(AuditEvent.QuoteServer event) {
    begin("quoteServer", event);
    xml.field("price", Money.format(event.priceCents()));
    xml.field("stockSymbol", event.symbol());
    xml.field("username", event.user());
    xml.field("quoteServerTime", Long.toString(event.quoteServerTimeMillis()));
    xml.field("cryptokey", event.cryptokey());
    xml.end("quoteServer");
  }

  private void write(AuditEvent.AccountTransaction event) {
    begin("accountTransaction", event);
    xml.field("action", event.add() ? "add" : "remove");
    xml.field("username", event.user());
    xml.field("funds", Money.format(event.fundsCents()));
    xml.end("accountTransaction");
  }

  private void write(AuditEvent.SystemEvent event) {
    begin("systemEvent", event);
    xml.field("command", event.command().name());
    xml.text("username", event.user());
    xml.text("stockSymbol", event.symbol());
    money("funds", event.fundsCents());
    xml.end("systemEvent");
  }

  private void write(AuditEvent.ErrorEvent event) {
    begin("errorEvent", event);
    xml.field("command", event.command().name());
    xml.text("username", event.user());
    xml.text("stockSymbol", event.symbol());
    xml.text("filename", event.filename());
    money("funds", event.fundsCents());
    xml.text("errorMessage", event.errorMessage());
    xml.end("errorEvent");
  }

  private void debug(AuditEvent event, CommandKind command, String symbol, String message) {
    begin("debugEvent", event);
    xml.field("command", command.name());
    xml.text("username", event.user());
    xml.text("stockSymbol", symbol);
    xml.field("debugMessage", message);
    xml.end("debugEvent");
  }

  private static String term(String name, String value) {
    return value.isEmpty() ? "" : " " + name + "=" + value;
  }

  private static String timeTerm(String name, long millis) {
    return millis == 0 ? "" : term(name, Long.toString(millis));
  }

  private static String moneyTerm(String name, long cents) {
    return cents == 0 ? "" : term(name, Money.format(cents));
  }

  private void begin(String element, AuditEvent event) {
    xml.begin(element, event.timestampMillis(), event.server(), event.transactionNumber());
  }

  private void money(String name, long cents) {
    if (cents != 0) {
      xml.field(name, Money.format(cents));
    }
  }
}
