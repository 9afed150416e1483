package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.log.ChangeId;
import io.rialto.proto.log.JarPart;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.trading.SessionCommand;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/** Turns what is in the log into what the machine takes. One thread at a time. */
public final class EntryDecoder {
  /** Since storage format 11; entries of earlier versions mean the same in it. */
  private static final int NEWEST_VERSION = 8;

  /** That of storage format 7. */
  private static final int VERSION_WITH_REVISION = 4;

  private final HostedMachine.Decoder own;

  public EntryDecoder(HostedMachine machine) {
    own = machine.newDecoder();
  }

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
    if (logged.getFormatVersion() == VERSION_WITH_REVISION
        && logged.getFormatRevision() != Rows.REVISION) {
      throw new OtherRevisionException("entry " + index, logged.getFormatRevision());
    }
    List<Fact> facts = new ArrayList<>(own.facts(logged));
    if (logged.getRewindTime()) {
      facts.add(new LogClock.RewindRequest());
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

  private Operation operation(long index, LoggedOperation logged, int version) {
    Operation asked = asked(index, logged, version);
    if (logged.hasChangeId() && asked instanceof Operation.AccessOrder order) {
      ChangeId id = logged.getChangeId();
      asked = new Operation.RequestChange(id.getRequestId(), id.getDigest(), order);
    }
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
              own.command(logged.getRequestCommand().getCommand(), version));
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
          PUT_STUDENTS,
          MAKE_CARDS,
          REVOKE_CARDS,
          CREATE_LINK,
          SET_ACCESS,
          CLOSE,
          RECOVER_ACCESS,
          LOG_IN_USED,
          LOG_INS_REFUSED ->
          AccessDecoder.decode(logged);
      case SET_ARCHIVE -> ArchiveDecoder.policy(logged.getSetArchive());
      case SET_RETENTION -> new Operation.SetRetention(logged.getSetRetention().getPeriodMillis());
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
        own.command(logged.getCommand(), version));
  }
}
