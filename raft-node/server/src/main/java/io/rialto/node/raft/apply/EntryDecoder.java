package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.node.machine.trading.Terms;
import io.rialto.node.plugged.PluggedCommand;
import io.rialto.proto.log.JarPart;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.shape.OrderTerms;
import io.rialto.proto.trading.SessionCommand;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns what is in the log into what the machine takes. One thread at a time. */
public final class EntryDecoder {
  /** Since storage format 7; entries of earlier versions mean the same in it. */
  private static final int NEWEST_VERSION = 4;

  /** The first in which commands have {@link Terms}. */
  private static final int TERMS_VERSION = 3;

  /** So many symbols are shared; the names of others are kept by each who needs them. */
  private static final int SYMBOLS_MAX = 4_096;

  private final Map<String, String> symbols = new HashMap<>();

  /**
   * Throws {@link IllegalStateException} if the entry has a format that this version does not know;
   * one of its operations does when it is asked for, if it is of unknown kind.
   */
  public Entry decode(long index, long term, LogEntry logged) {
    if (logged.getFormatVersion() < 1 || logged.getFormatVersion() > NEWEST_VERSION) {
      throw new IllegalStateException(
          "entry "
              + index
              + " has format version "
              + logged.getFormatVersion()
              + ", this version reads up to "
              + NEWEST_VERSION);
    }
    if (logged.getFormatVersion() == NEWEST_VERSION
        && logged.getFormatRevision() != Rows.REVISION) {
      throw new OtherRevisionException("entry " + index, logged.getFormatRevision());
    }
    List<Fact> facts = new ArrayList<>(logged.getQuotesCount());
    for (LoggedQuote quote : logged.getQuotesList()) {
      facts.add(quote(quote));
    }
    for (var missing : logged.getMissingQuotesList()) {
      facts.add(new MissingQuote(missing.getSymbol(), Detail.of(missing.getReasonValue())));
    }
    if (logged.getRewindTime()) {
      facts.add(new LogClock.RewindRequest());
    }
    if (logged.getExchangeSymbols()) {
      facts.add(new SymbolSetting.SwitchToExchange());
    }
    return new Entry(
        index,
        term,
        logged.hasLife() ? life(logged.getLife()) : null,
        logged.getRowForm(),
        logged.getMachineVersion() == 0
            ? null
            : new MachineMark(logged.getMachine(), logged.getMachineVersion()),
        logged.hasJarPart() ? code(logged.getJarPart()) : null,
        logged.getServer(),
        logged.getStampMillis(),
        facts,
        new Operations(index, logged.getOperationsList(), logged.getFormatVersion()));
  }

  private static CodePart code(JarPart logged) {
    return new CodePart(
        logged.getDigest(),
        logged.getOffset(),
        logged.getContent().toByteArray(),
        logged.getLast());
  }

  private static ClusterLife life(io.rialto.proto.log.ClusterLife logged) {
    return new ClusterLife(logged.getId(), logged.getFirstSession(), logged.getEndsSessions());
  }

  /**
   * An entry's operations, each decoded when it is asked for: of an entry with thousands, the first
   * would have left the processor's caches when the last is decoded.
   */
  private final class Operations extends AbstractList<Operation> {
    private final long index;
    private final List<LoggedOperation> logged;

    private final int version;

    Operations(long index, List<LoggedOperation> logged, int version) {
      this.version = version;
      this.index = index;
      this.logged = logged;
    }

    @Override
    public Operation get(int place) {
      try {
        return operation(index, logged.get(place), version);
      } catch (IllegalArgumentException unknown) {
        throw new IllegalStateException(
            "entry " + index + " has an operation of unknown kind: " + unknown.getMessage(),
            unknown);
      }
    }

    @Override
    public int size() {
      return logged.size();
    }
  }

  private Quote quote(LoggedQuote quote) {
    return new Quote(
        shared(quote.getSymbol()),
        quote.getPriceCents(),
        quote.getUser(),
        quote.getNumber(),
        quote.getForOperation(),
        quote.getTimeMillis(),
        quote.getQuoteServerTimeMillis(),
        quote.getCryptokey(),
        quote.getProxyName(),
        quote.getKeyId(),
        quote.getSignature().toByteArray());
  }

  private Operation operation(long index, LoggedOperation logged, int version) {
    Operation asked = asked(index, logged, version);
    return logged.getCallerVersion() == 0
        ? asked
        : new Operation.ByUser(logged.getCaller(), logged.getCallerVersion(), asked);
  }

  private Operation asked(long index, LoggedOperation logged, int version) {
    return switch (logged.getOperationCase()) {
      case SESSION_COMMAND ->
          sessionCommand(logged.getSessionCommand(), logged.getCaller(), version);
      case REQUEST_COMMAND ->
          new Operation.RequestCommand(
              logged.getRequestCommand().getRequestId(),
              logged.getCaller(),
              command(logged.getRequestCommand().getCommand(), version));
      case OPEN_SESSION -> new Operation.OpenSession();
      case RESOLVE ->
          new Operation.Resolve(
              logged.getResolve().getSession(),
              logged.getResolve().getSequence(),
              logged.getResolve().getLowestUnanswered());
      case END_SESSION -> new Operation.EndSession(logged.getEndSession().getSession());
      case LOG_IN,
          LOG_OUT,
          SET_PASSWORD,
          SIGN_UP,
          PUT_USER,
          SET_CODE,
          SET_ACCESS,
          CLOSE,
          RECOVER_ACCESS,
          LOG_IN_USED,
          LOG_INS_REFUSED ->
          AccessDecoder.decode(logged);
      case SET_ARCHIVE -> ArchiveDecoder.policy(logged.getSetArchive());
      case ARCHIVE_NOTE -> ArchiveDecoder.note(logged.getArchiveNote());
      case DECLARE_LOST -> new Operation.DeclareLost(ArchiveDecoder.range(logged.getDeclareLost()));
      case SET_TIER -> ArchiveDecoder.tier(logged.getSetTier());
      case OPERATION_NOT_SET ->
          throw new IllegalStateException("entry " + index + " has an operation of unknown kind");
    };
  }

  private Operation sessionCommand(SessionCommand logged, String caller, int version) {
    return new Operation.SessionCommand(
        logged.getSession(),
        logged.getSequence(),
        logged.getLowestUnanswered(),
        logged.getPredecessor(),
        caller,
        command(logged.getCommand(), version));
  }

  /** In an earlier version's entry, terms are unknown fields, which its replicas ignored. */
  private MachineCommand command(io.rialto.proto.trading.Command logged, int version) {
    if (logged.hasCall()) {
      return new PluggedCommand(logged.getUser(), logged.getNumber(), logged.getCall());
    }
    return new Command(
        CommandKind.of(logged.getKindValue()),
        logged.getUser(),
        shared(logged.getSymbol()),
        logged.getAmountCents(),
        logged.getFilename(),
        logged.getNumber(),
        version >= TERMS_VERSION && OrderTerms.areIn(logged)
            ? new Terms(logged.getOrder(), logged.getShares(), logged.getLimitCents())
            : Terms.NONE);
  }

  /**
   * One object for each symbol: thousands of accounts name the same hundred, and what all of them
   * share stays in the processor's caches.
   */
  private String shared(String symbol) {
    String known = symbols.get(symbol);
    if (known != null) {
      return known;
    }
    if (symbols.size() < SYMBOLS_MAX) {
      symbols.put(symbol, symbol);
    }
    return symbol;
  }
}
