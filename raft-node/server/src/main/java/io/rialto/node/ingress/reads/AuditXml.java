package io.rialto.node.ingress.reads;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.Terms;
import io.rialto.node.plugged.PluggedAudit;
import io.rialto.node.plugged.PluggedReply;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.MachineCall;
import java.util.Base64;

/**
 * Writes audit events as the course's schema has them (trading rules, "Audit log"): one element a
 * line, fields in the schema's order, absent ones left out.
 */
public final class AuditXml {
  static final String HEAD = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<log>\n";
  static final String FOOT = "</log>\n";

  private final StringBuilder out;

  AuditXml(StringBuilder out) {
    this.out = out;
  }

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
    } else {
      throw new IllegalStateException("an audit event of unknown kind: " + event);
    }
  }

  private void write(AuditEvent.UserCommand event) {
    begin("userCommand", event);
    field("command", event.command().name());
    text("username", event.user());
    text("stockSymbol", event.symbol());
    text("filename", event.filename());
    money("funds", event.fundsCents());
    end("userCommand");
  }

  private void write(AuditEvent.CommandTerms event) {
    Terms terms = event.terms();
    String words =
        (terms.order() == 0 ? "" : " order=" + terms.order())
            + (terms.shares() == 0 ? "" : " shares=" + terms.shares())
            + (terms.limitCents() == 0 ? "" : " limit=" + Money.format(terms.limitCents()));
    begin("debugEvent", event);
    field("command", event.command().name());
    field("username", event.user());
    field("debugMessage", words.strip());
    end("debugEvent");
  }

  private void write(AuditEvent.Fill event) {
    begin("debugEvent", event);
    field("command", event.command().name());
    field("username", event.user());
    field("stockSymbol", event.symbol());
    field("debugMessage", "filled=" + event.shares());
    end("debugEvent");
  }

  private void write(AuditEvent.QuoteServer event) {
    begin("quoteServer", event);
    field("price", Money.format(event.priceCents()));
    field("stockSymbol", event.symbol());
    field("username", event.user());
    field("quoteServerTime", Long.toString(event.quoteServerTimeMillis()));
    field("cryptokey", event.cryptokey());
    end("quoteServer");
  }

  private void write(AuditEvent.AccountTransaction event) {
    begin("accountTransaction", event);
    field("action", event.add() ? "add" : "remove");
    field("username", event.user());
    field("funds", Money.format(event.fundsCents()));
    end("accountTransaction");
  }

  private void write(AuditEvent.SystemEvent event) {
    begin("systemEvent", event);
    field("command", event.command().name());
    text("username", event.user());
    text("stockSymbol", event.symbol());
    money("funds", event.fundsCents());
    end("systemEvent");
  }

  private void write(AuditEvent.ErrorEvent event) {
    begin("errorEvent", event);
    field("command", event.command().name());
    text("username", event.user());
    text("stockSymbol", event.symbol());
    text("filename", event.filename());
    money("funds", event.fundsCents());
    text("errorMessage", event.errorMessage());
    end("errorEvent");
  }

  /** A command of a machine that is plugged in; the schema of trading does not know these. */
  public void writeCall(AuditBlock block, PluggedAudit.Executed executed) {
    MachineCall call = executed.command().call();
    begin("call", block.logTimeMillis(), block.server(), executed.command().number());
    field("logIndex", Long.toString(executed.logIndex()));
    field("username", executed.command().user());
    field("type", call.getType());
    bytes("request", call.getBody());
    if (!call.getSignature().isEmpty()) {
      field("signedAt", Long.toString(call.getSignedAtMillis()));
      bytes("signature", call.getSignature());
    }
    bytes("reply", PluggedReply.bytesOf(executed.answer().body()));
    text("errorMessage", executed.answer().message());
    end("call");
  }

  private void bytes(String name, ByteString value) {
    text(name, Base64.getEncoder().encodeToString(value.toByteArray()));
  }

  private void begin(String element, AuditEvent event) {
    begin(element, event.timestampMillis(), event.server(), event.transactionNumber());
  }

  private void begin(String element, long timeMillis, String server, long number) {
    out.append("  <").append(element).append('>');
    field("timestamp", Long.toString(timeMillis));
    field("server", server);
    field("transactionNum", Long.toString(number));
  }

  private void end(String element) {
    out.append("</").append(element).append(">\n");
  }

  private void text(String name, String value) {
    if (!value.isEmpty()) {
      field(name, value);
    }
  }

  private void money(String name, long cents) {
    if (cents != 0) {
      field(name, Money.format(cents));
    }
  }

  private void field(String name, String value) {
    out.append('<').append(name).append('>');
    escape(value);
    out.append("</").append(name).append('>');
  }

  private void escape(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        // All recorded text is printable ASCII; anything else must not break the document.
        default -> out.append(c >= ' ' && c <= '~' ? c : '?');
      }
    }
  }
}
