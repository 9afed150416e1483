package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Step;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import java.util.ArrayList;
import java.util.List;

/** The stored form of trading's events in an {@link AuditBlock}. */
public final class AuditBlocks {

  private static final int USER_COMMAND = 1;
  private static final int QUOTE_SERVER = 2;
  private static final int CASH_ADDED = 3;
  private static final int CASH_REMOVED = 4;
  private static final int SYSTEM_EVENT = 5;
  private static final int ERROR_EVENT = 6;

  /** Since storage format 6. */
  private static final int COMMAND_TERMS = 7;

  /** Since storage format 6. */
  private static final int FILL = 8;

  // Since storage format 7.
  private static final int CALL = 9;
  private static final int ORDER = 10;
  private static final int TRANSFER = 11;
  private static final int SHARES_RESERVED = 12;
  private static final int DEFERRED = 13;
  private static final int ADJUSTMENT = 14;
  private static final int HALT = 15;

  private AuditBlocks() {}

  /**
   * What a block tells at its beginning.
   *
   * @param users of all its events, each once
   * @param quotes those that came into force: they did so before any command of the entry
   */
  record Opening(List<String> users, List<AuditEvent.QuoteServer> quotes) {}

  static Opening opening(AuditBlock block) {
    List<AuditEvent.QuoteServer> quotes = new ArrayList<>();
    for (long count = block.count(); count > 0; count--) {
      AuditEvent event = decodeEvent(block);
      if (event instanceof AuditEvent.QuoteServer quote) {
        quotes.add(quote);
      } else if (event instanceof AuditEvent.UserCommand || event instanceof AuditEvent.TypedCall) {
        break;
      }
    }
    return new Opening(block.users(), quotes);
  }

  /**
   * The events of a block, in log order. Throws {@link IllegalStateException} on a damaged block.
   */
  public static List<AuditEvent> decode(AuditBlock block) {
    List<AuditEvent> events = decodeWithFills(block);
    events.removeIf(AuditEvent.Fill.class::isInstance);
    return events;
  }

  /** The same with the {@link AuditEvent.Fill} events, which the course's log does not have. */
  public static List<AuditEvent> decodeWithFills(AuditBlock block) {
    List<AuditEvent> events = decodeAll(block);
    events.removeIf(AuditEvent.FeedNote.class::isInstance);
    return events;
  }

  static List<AuditEvent> decodeAll(AuditBlock block) {
    List<AuditEvent> events = new ArrayList<>();
    for (long count = block.count(); count > 0; count--) {
      events.add(decodeEvent(block));
    }
    block.events().end();
    return events;
  }

  private static AuditEvent decodeEvent(AuditBlock block) {
    RowDecoder decoder = block.events();
    long time = block.logTimeMillis();
    String server = block.server();
    int type = decoder.byte1();
    String user = block.users().get((int) decoder.number());
    long number = decoder.number();
    return switch (type) {
      case USER_COMMAND -> decodeCommand(decoder, time, server, number, user);
      case QUOTE_SERVER -> decodeQuote(decoder, number, user);
      case CASH_ADDED ->
          new AuditEvent.AccountTransaction(time, server, number, true, user, decoder.number());
      case CASH_REMOVED ->
          new AuditEvent.AccountTransaction(time, server, number, false, user, decoder.number());
      case SYSTEM_EVENT ->
          new AuditEvent.SystemEvent(
              time,
              server,
              number,
              CommandKind.of(decoder.byte1()),
              user,
              decoder.text(),
              decoder.number());
      case ERROR_EVENT -> decodeError(decoder, time, server, number, user);
      case COMMAND_TERMS ->
          new AuditEvent.CommandTerms(
              time,
              server,
              number,
              CommandKind.of(decoder.byte1()),
              user,
              new Terms(decoder.number(), decoder.number(), decoder.number()));
      case FILL ->
          new AuditEvent.Fill(
              time,
              server,
              number,
              CommandKind.of(decoder.byte1()),
              user,
              decoder.text(),
              decoder.number());
      default -> decodeOfFormat7(type, block, number, user);
    };
  }

  private static AuditEvent decodeOfFormat7(int type, AuditBlock block, long number, String user) {
    RowDecoder decoder = block.events();
    long time = block.logTimeMillis();
    String server = block.server();
    return switch (type) {
      case CALL ->
          new AuditEvent.TypedCall(
              time,
              server,
              number,
              CommandKind.of(decoder.byte1()),
              user,
              decoder.text(),
              ByteString.copyFrom(decoder.block()));
      case ORDER ->
          new AuditEvent.OrderChange(time, server, number, user, message(Order.parser(), decoder));
      case TRANSFER ->
          new AuditEvent.TransferMade(
              time, server, number, user, message(Transfer.parser(), decoder));
      case SHARES_RESERVED ->
          new AuditEvent.SharesReserved(
              time, server, number, user, decoder.text(), decoder.number());
      case DEFERRED -> new AuditEvent.Deferred(time, server, number, user, decoder.number());
      case ADJUSTMENT ->
          new AuditEvent.Adjustment(
              time,
              server,
              number,
              user,
              message(Action.parser(), decoder),
              decoder.text(),
              decoder.number());
      case HALT ->
          new AuditEvent.HaltChange(
              time, server, number, user, message(Halt.parser(), decoder), decoder.byte1() == 1);
      default -> throw new IllegalStateException("an audit event of unknown type " + type);
    };
  }

  private static <T> T message(Parser<T> parser, RowDecoder decoder) {
    return Messages.parse(parser, ByteString.copyFrom(decoder.block()));
  }

  private static AuditEvent decodeCommand(
      RowDecoder decoder, long time, String server, long number, String user) {
    CommandKind kind = CommandKind.of(decoder.byte1());
    return new AuditEvent.UserCommand(
        time, server, number, kind, user, decoder.text(), decoder.text(), decoder.number());
  }

  private static AuditEvent decodeQuote(RowDecoder decoder, long number, String user) {
    long time = decoder.number();
    String proxyName = decoder.text();
    long priceCents = decoder.number();
    String symbol = decoder.text();
    return new AuditEvent.QuoteServer(
        time, proxyName, number, priceCents, symbol, user, decoder.number(), decoder.text());
  }

  private static AuditEvent decodeError(
      RowDecoder decoder, long time, String server, long number, String user) {
    CommandKind kind = CommandKind.of(decoder.byte1());
    String symbol = decoder.text();
    String filename = decoder.text();
    long cents = decoder.number();
    return new AuditEvent.ErrorEvent(
        time, server, number, kind, user, symbol, filename, cents, decoder.text());
  }

  /** Writes the block of one entry's events while they happen. */
  static final class Writer {
    private final Moment moment;
    private final AuditBlock.Writer block;
    private final List<AuditedUser> users = new ArrayList<>();

    Writer(Step step) {
      this.moment = step.moment();
      this.block = step.audit();
    }

    /** The user of events; whoever asks writes one, for the block names the user from now on. */
    AuditedUser user(String name) {
      int place = block.placeOf(name);
      if (place == users.size()) {
        users.add(new AuditedUser(moment.index(), place));
      }
      return users.get(place);
    }

    /** The same for a name that may have no account. */
    AuditedUser stranger(String name) {
      block.mayBeNew(name);
      return user(name);
    }

    void command(long number, AuditedUser user, Command command) {
      Terms terms = command.terms();
      if (!terms.isEmpty()) {
        block
            .begin(COMMAND_TERMS, user.place(), number)
            .byte1(command.kind().number())
            .number(terms.order())
            .number(terms.shares())
            .number(terms.limitCents());
      }
      RowEncoder events = block.begin(USER_COMMAND, user.place(), number);
      events.byte1(command.kind().number()).text(command.symbol());
      events.text(command.filename()).number(command.amountCents());
    }

    void call(long number, AuditedUser user, CommandKind kind, Call call) {
      block
          .begin(CALL, user.place(), number)
          .byte1(kind.number())
          .text(call.type())
          .block(call.body().toByteArray());
    }

    void order(long number, AuditedUser user, Order order) {
      block.begin(ORDER, user.place(), number).block(order.toByteArray());
    }

    void transfer(long number, AuditedUser user, Transfer transfer) {
      block.begin(TRANSFER, user.place(), number).block(transfer.toByteArray());
    }

    void sharesReserved(long number, AuditedUser user, String symbol, long shares) {
      block.begin(SHARES_RESERVED, user.place(), number).text(symbol).number(shares);
    }

    void adjustment(long number, AuditedUser user, Action action, String symbol, long shares) {
      block
          .begin(ADJUSTMENT, user.place(), number)
          .block(action.toByteArray())
          .text(symbol)
          .number(shares);
    }

    void halt(long number, Halt halt, boolean isResume) {
      block
          .begin(HALT, stranger("").place(), number)
          .block(halt.toByteArray())
          .byte1(isResume ? 1 : 0);
    }

    void deferred(long number, AuditedUser user, long dueIndex) {
      block.begin(DEFERRED, user.place(), number).number(dueIndex);
    }

    void rejected(long number, AuditedUser user, Command command, String message) {
      RowEncoder events = block.begin(ERROR_EVENT, user.place(), number);
      events.byte1(command.kind().number()).text(command.symbol()).text(command.filename());
      events.number(command.amountCents()).text(message);
    }

    void quote(long number, AuditedUser user, Quote quote, long timeMillis) {
      RowEncoder events = block.begin(QUOTE_SERVER, user.place(), number);
      events.number(timeMillis).text(quote.proxyName()).number(quote.priceCents());
      events.text(quote.symbol()).number(quote.quoteServerTimeMillis()).text(quote.cryptokey());
    }

    void cash(long number, boolean added, AuditedUser user, long cents) {
      RowEncoder events = block.begin(added ? CASH_ADDED : CASH_REMOVED, user.place(), number);
      events.number(cents);
    }

    void fill(long number, AuditedUser user, CommandKind kind, String symbol, long shares) {
      block.begin(FILL, user.place(), number).byte1(kind.number()).text(symbol).number(shares);
    }

    void system(long number, AuditedUser user, CommandKind kind, String symbol, long cents) {
      RowEncoder events = block.begin(SYSTEM_EVENT, user.place(), number);
      events.byte1(kind.number()).text(symbol).number(cents);
    }
  }
}
