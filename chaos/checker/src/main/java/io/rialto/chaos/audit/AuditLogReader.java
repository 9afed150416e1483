package io.rialto.chaos.audit;

import com.google.protobuf.ByteString;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.MachineCall;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads an audit log's XML event by event: its size is that of one event in memory. Not
 * thread-safe.
 */
public final class AuditLogReader {

  private static final Pattern TERMS =
      Pattern.compile("(?:order=([0-9]+))? ?(?:shares=([0-9]+))? ?(?:limit=([0-9]+\\.[0-9]{2}))?");

  private static final Pattern CALL = Pattern.compile("call=(\\S+) request=(\\S*)");
  private static final Pattern CHANGE =
      Pattern.compile("(?:order|transfer)=(\\S+) status=(\\S+) .*?(?:reason=(\\S+) )?clientId=.*");

  private static final Pattern INTERVENTION = Pattern.compile("(?:action|halt|resume)=");

  private final Map<String, String> fields = new HashMap<>();

  /** Of the debugEvent just read, and the transaction number of the command that must follow. */
  private AuditEvent.Terms terms;

  private long termsNumber;

  /**
   * Hands every event to {@code visitor}, in the log's order.
   *
   * @return how many events there were
   * @throws AuditLogException if the stream is no complete audit log
   */
  public long read(InputStream xml, Consumer<AuditEvent> visitor) throws AuditLogException {
    CallGrouping grouping = new CallGrouping(visitor);
    long events = walk(xml, this::event, grouping);
    grouping.flush();
    return events;
  }

  /** The same for the log of a machine that is plugged in. */
  public long readCalls(
      InputStream xml, Consumer<AuditedCall> calls, Consumer<AuditedCallback> callbacks)
      throws AuditLogException {
    return walk(
        xml,
        element -> element.equals("callback") ? callback() : call(element),
        event -> {
          if (event instanceof AuditedCallback callback) {
            callbacks.accept(callback);
          } else {
            calls.accept((AuditedCall) event);
          }
        });
  }

  private <E> long walk(InputStream xml, Function<String, E> ofElement, Consumer<E> visitor)
      throws AuditLogException {
    XMLInputFactory factory = XMLInputFactory.newFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(xml);
      try {
        return readDocument(reader, ofElement, visitor);
      } finally {
        reader.close();
      }
    } catch (XMLStreamException e) {
      throw new AuditLogException("the audit log is not well-formed XML: " + e.getMessage(), e);
    }
  }

  private <E> long readDocument(
      XMLStreamReader reader, Function<String, E> ofElement, Consumer<E> visitor)
      throws XMLStreamException, AuditLogException {
    reader.nextTag();
    if (!reader.getLocalName().equals("log")) {
      throw new AuditLogException("the root element is " + reader.getLocalName() + ", not log");
    }
    long events = 0;
    while (reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
      E event = readEvent(reader, ofElement);
      if (event != null) {
        visitor.accept(event);
      }
      events++;
    }
    return events;
  }

  private <E> E readEvent(XMLStreamReader reader, Function<String, E> ofElement)
      throws XMLStreamException, AuditLogException {
    String element = reader.getLocalName();
    int line = reader.getLocation().getLineNumber();
    fields.clear();
    while (reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
      String field = reader.getLocalName();
      if (fields.put(field, reader.getElementText()) != null) {
        throw new AuditLogException("line " + line + ": " + element + " has " + field + " twice");
      }
    }
    try {
      return ofElement.apply(element);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new AuditLogException("line " + line + ": " + element + ": " + e.getMessage(), e);
    }
  }

  /** Null for a debugEvent that belongs to the next command. */
  private AuditEvent event(String element) {
    AuditEvent.Terms announced = terms;
    terms = null;
    if (announced != null
        && !(element.equals("userCommand") && number("transactionNum") == termsNumber)) {
      throw new IllegalArgumentException("it follows the terms of command " + termsNumber);
    }
    return switch (element) {
      case "debugEvent" -> debugEvent(text("debugMessage"));
      case "userCommand" ->
          new AuditEvent.UserCommand(
              number("timestamp"),
              text("server"),
              number("transactionNum"),
              command(),
              optional("username"),
              optional("stockSymbol"),
              optional("filename"),
              optionalCents(),
              announced == null ? AuditEvent.Terms.NONE : announced);
      case "quoteServer" ->
          new AuditEvent.QuoteServer(
              number("timestamp"),
              text("server"),
              number("transactionNum"),
              cents("price"),
              text("stockSymbol"),
              text("username"),
              number("quoteServerTime"),
              text("cryptokey"));
      case "accountTransaction" ->
          new AuditEvent.AccountTransaction(
              number("timestamp"),
              text("server"),
              number("transactionNum"),
              isAdd(),
              text("username"),
              cents("funds"));
      case "systemEvent" ->
          new AuditEvent.SystemEvent(
              number("timestamp"),
              text("server"),
              number("transactionNum"),
              command(),
              text("username"),
              optional("stockSymbol"),
              optionalCents());
      case "errorEvent" ->
          new AuditEvent.ErrorEvent(
              number("timestamp"),
              text("server"),
              number("transactionNum"),
              command(),
              optional("username"),
              optional("stockSymbol"),
              optional("filename"),
              optionalCents(),
              optional("errorMessage"));
      default -> throw new IllegalArgumentException("no element that Rialto writes");
    };
  }

  private AuditEvent debugEvent(String message) {
    Matcher call = CALL.matcher(message);
    if (call.matches()) {
      MachineCall sent =
          MachineCall.newBuilder()
              .setType(call.group(1))
              .setBody(ByteString.copyFrom(Base64.getDecoder().decode(call.group(2))))
              .build();
      return new AuditEvent.UserCommand(
          number("timestamp"),
          text("server"),
          number("transactionNum"),
          command(),
          text("username"),
          "",
          "",
          0,
          AuditEvent.Terms.NONE,
          new AuditEvent.TypedCall(sent, TypedCalls.request(sent), new ArrayList<>()));
    }
    Matcher change = CHANGE.matcher(message);
    if (change.matches()) {
      return new AuditEvent.Change(
          number("timestamp"),
          text("server"),
          number("transactionNum"),
          command(),
          text("username"),
          optional("stockSymbol"),
          change.group(1),
          change.group(2),
          Objects.toString(change.group(3), ""),
          message);
    }
    if (INTERVENTION.matcher(message).lookingAt()) {
      return new AuditEvent.Intervention(
          number("timestamp"),
          text("server"),
          number("transactionNum"),
          optional("username"),
          optional("stockSymbol"),
          message.replaceFirst("action=\\S+", "").strip());
    }
    terms = terms(message);
    termsNumber = number("transactionNum");
    return null;
  }

  private static AuditEvent.Terms terms(String message) {
    Matcher parts = TERMS.matcher(message);
    if (!parts.matches()) {
      throw new IllegalArgumentException("no element that Rialto writes: " + message);
    }
    return new AuditEvent.Terms(
        digits(parts.group(1)), digits(parts.group(2)), digits(parts.group(3)));
  }

  private static long digits(String text) {
    return text == null ? 0 : Long.parseLong(text.replace(".", ""));
  }

  private AuditedCall call(String element) {
    if (!element.equals("call")) {
      throw new IllegalArgumentException("not an element of a custom state machine's audit log");
    }
    return new AuditedCall(
        number("logIndex"),
        number("timestamp"),
        number("transactionNum"),
        text("username"),
        MachineCall.newBuilder().setType(text("type")).setBody(bytes("request")).build(),
        bytes("reply"),
        optional("errorMessage"),
        optional("reason"));
  }

  private AuditedCallback callback() {
    return new AuditedCallback(
        number("logIndex"),
        number("timestamp"),
        text("method"),
        fields.containsKey("since") ? number("since") : 0);
  }

  private ByteString bytes(String field) {
    return ByteString.copyFrom(Base64.getDecoder().decode(optional(field)));
  }

  private String text(String field) {
    String text = fields.get(field);
    if (text == null) {
      throw new IllegalArgumentException(field + " is missing");
    }
    return text;
  }

  private String optional(String field) {
    return fields.getOrDefault(field, "");
  }

  private long number(String field) {
    return Long.parseLong(text(field));
  }

  private long cents(String field) {
    return new BigDecimal(text(field)).movePointRight(2).longValueExact();
  }

  private long optionalCents() {
    return fields.containsKey("funds") ? cents("funds") : 0;
  }

  private CommandKind command() {
    return CommandKind.valueOf(text("command"));
  }

  private boolean isAdd() {
    String action = text("action");
    return switch (action) {
      case "add" -> true;
      case "remove" -> false;
      default -> throw new IllegalArgumentException("action is neither add nor remove: " + action);
    };
  }
}
