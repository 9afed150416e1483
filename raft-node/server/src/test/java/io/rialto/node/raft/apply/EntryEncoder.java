package io.rialto.node.raft.apply;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.proto.log.ClusterLife;
import io.rialto.proto.log.EndSession;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.log.OpenSession;
import io.rialto.proto.log.RequestCommand;
import io.rialto.proto.log.Resolve;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.SessionCommand;

/** The way back of {@link EntryDecoder}: what a leader puts into the log. */
public final class EntryEncoder {

  private EntryEncoder() {}

  /** Encodes an entry for {@code rowForm}, the storage format once it is applied. */
  public static LogEntry encode(Entry entry, long rowForm) {
    LogEntry.Builder logged =
        LogEntry.newBuilder()
            .setFormatVersion(rowForm >= 6 ? 3 : entry.life() == null ? 1 : 2)
            .setRowForm(entry.rowForm())
            .setServer(entry.server())
            .setStampMillis(entry.stampMillis());
    if (rowForm >= 8) {
      logged.setFormatVersion((int) rowForm - 3);
    } else if (rowForm == 7) {
      logged.setFormatVersion(4).setFormatRevision(Rows.REVISION);
    }
    if (entry.life() != null) {
      logged.setLife(
          ClusterLife.newBuilder()
              .setId(entry.life().id())
              .setFirstSession(entry.life().firstSession())
              .setEndsSessions(entry.life().endsSessions()));
    }
    if (entry.machine() != null) {
      logged.setMachine(entry.machine().name()).setMachineVersion(entry.machine().version());
    }
    if (entry.code() != null) {
      logged
          .getJarPartBuilder()
          .setDigest(entry.code().digest())
          .setOffset(entry.code().offset())
          .setContent(ByteString.copyFrom(entry.code().bytes()))
          .setLast(entry.code().isLast());
    }
    Quote.in(entry).forEach(quote -> logged.addQuotes(quote(quote)));
    for (Fact fact : entry.facts()) {
      if (fact instanceof MissingQuote missing) {
        logged
            .addMissingQuotesBuilder()
            .setSymbol(missing.symbol())
            .setReasonValue(missing.reason().number());
      } else if (fact instanceof SymbolSetting.SwitchToExchange) {
        logged.setExchangeSymbols(true);
      } else if (fact instanceof LogClock.RewindRequest) {
        logged.setRewindTime(true);
      }
    }
    entry.operations().forEach(operation -> logged.addOperations(operation(operation)));
    return logged.build();
  }

  private static LoggedQuote quote(Quote quote) {
    return LoggedQuote.newBuilder()
        .setSymbol(quote.symbol())
        .setPriceCents(quote.priceCents())
        .setUser(quote.user())
        .setNumber(quote.number())
        .setForOperation(quote.forOperation())
        .setTimeMillis(quote.timeMillis())
        .setQuoteServerTimeMillis(quote.quoteServerTimeMillis())
        .setCryptokey(quote.cryptokey())
        .setProxyName(quote.proxyName())
        .setKeyId(quote.keyId())
        .setSignature(ByteString.copyFrom(quote.signature()))
        .build();
  }

  private static LoggedOperation operation(Operation operation) {
    if (operation instanceof Operation.ByUser by) {
      return operation(by.operation()).toBuilder()
          .setCaller(by.user())
          .setCallerVersion(by.version())
          .build();
    }
    LoggedOperation.Builder logged = LoggedOperation.newBuilder();
    if (operation instanceof Operation.SessionCommand session) {
      logged
          .setCaller(session.caller())
          .setSessionCommand(
              SessionCommand.newBuilder()
                  .setSession(session.session())
                  .setSequence(session.sequence())
                  .setLowestUnanswered(session.lowestUnanswered())
                  .setPredecessor(session.predecessor())
                  .setCommand(command(session.command())));
    } else if (operation instanceof Operation.RequestCommand request) {
      logged
          .setCaller(request.caller())
          .setRequestCommand(
              RequestCommand.newBuilder()
                  .setRequestId(request.requestId())
                  .setCommand(command(request.command())));
    } else if (operation instanceof Operation.Resolve resolve) {
      logged.setResolve(
          Resolve.newBuilder()
              .setSession(resolve.session())
              .setSequence(resolve.sequence())
              .setLowestUnanswered(resolve.lowestUnanswered()));
    } else if (operation instanceof Operation.EndSession end) {
      logged.setEndSession(EndSession.newBuilder().setSession(end.session()));
    } else if (operation instanceof Operation.OpenSession) {
      logged.setOpenSession(OpenSession.getDefaultInstance());
    } else if (operation instanceof Operation.CreateInvitation invitation) {
      logged
          .getSetCodeBuilder()
          .setCode(invitation.secret())
          .setInvitationSeats(invitation.seats())
          .setInvitationGroup(invitation.group())
          .setLifeMillis(invitation.lifeMillis());
    } else if (operation instanceof Operation.RevokeInvitation revoke) {
      logged.getSetCodeBuilder().setRevokedInvitation(revoke.id());
    } else if (operation instanceof Operation.RosterOrder order) {
      RosterEncoder.encode(order, logged);
    } else if (operation instanceof Operation.Setting || operation instanceof ArchiveNote) {
      ArchiveEncoder.encode(operation, logged);
    } else {
      AccessEncoder.encode(operation, logged);
    }
    return logged.build();
  }

  private static io.rialto.proto.trading.Command command(MachineCommand any) {
    if (any instanceof Call call) {
      return io.rialto.proto.trading.Command.newBuilder()
          .setUser(call.user())
          .setNumber(call.number())
          .setCall(MachineCall.newBuilder().setType(call.type()).setBody(call.body()))
          .build();
    }
    Command command = (Command) any;
    return io.rialto.proto.trading.Command.newBuilder()
        .setKindValue(command.kind().number())
        .setUser(command.user())
        .setSymbol(command.symbol())
        .setAmountCents(command.amountCents())
        .setFilename(command.filename())
        .setNumber(command.number())
        .setOrder(command.terms().order())
        .setShares(command.terms().shares())
        .setLimitCents(command.terms().limitCents())
        .build();
  }
}
