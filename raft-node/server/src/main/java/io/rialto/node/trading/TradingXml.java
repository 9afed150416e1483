package io.rialto.node.trading;

import io.rialto.node.ingress.reads.AuditXml;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.Terms;
import io.rialto.proto.shape.Money;
import java.util.Base64;

/** Writes trading's audit events as the course's schema has them, with fields in its order. */
public record TradingXml(AuditXml xml) {

  public void write(AuditEvent event) {
    if (event instanceof AuditEvent.UserCommand command) {
      write(command);
    } else if (event instanceof AuditEvent.QuoteServer quote) {
      write(quote);
    } else if (event instanceof AuditEvent.AccountTransaction transaction) {
      write(transaction);
    } else if (event instanceof AuditEvent.SystemEvent system) {
      write(system);
    } else if (event instanceof AuditEvent.ErrorEvent error) {
      write(error);
    } else if (event instanceof AuditEvent.CommandTerms terms) {
      write(terms);
    } else if (event instanceof AuditEvent.Fill fill) {
      write(fill);
    } else if (event instanceof AuditEvent.TypedCall call) {
      write(call);
    } else {
      throw new IllegalStateException("an audit event of unknown kind: " + event);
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
    begin("debugEvent", event);
    xml.field("command", event.command().name());
    xml.field("username", event.user());
    xml.field("debugMessage", words.strip());
    xml.end("debugEvent");
  }

  private void write(AuditEvent.TypedCall event) {
    String request = Base64.getEncoder().encodeToString(event.request().toByteArray());
    begin("debugEvent", event);
    xml.field("command", event.command().name());
    xml.field("username", event.user());
    xml.field("debugMessage", "call=" + event.type() + " request=" + request);
    xml.end("debugEvent");
  }

  private void write(AuditEvent.Fill event) {
    begin("debugEvent", event);
    xml.field("command", event.command().name());
    xml.field("username", event.user());
    xml.field("stockSymbol", event.symbol());
    xml.field("debugMessage", "filled=" + event.shares());
    xml.end("debugEvent");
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

  private void begin(String element, AuditEvent event) {
    xml.begin(element, event.timestampMillis(), event.server(), event.transactionNumber());
  }

  private void money(String name, long cents) {
    if (cents != 0) {
      xml.field(name, Money.format(cents));
    }
  }
}
