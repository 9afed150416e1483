package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state-machine runtime: applies log entries to a {@link Machine}, and keeps the sessions,
 * request ids, users, audit log and state hash that every state machine needs. Not thread-safe.
 *
 * <p>An entry is applied in this order: log time advances, whatever is due expires, the entry's
 * external inputs (such as quotes) are taken in, and its operations run. Finally, its audit events
 * are stored as rows, and the hash chain is extended over all changed rows.
 *
 * <p>A broken invariant throws {@link IllegalStateException}. The runtime is unusable afterwards,
 * so the caller must halt.
 */
public final class Chassis {

  /** The newest storage format that a release has frozen: that of a new or upgraded cluster. */
  public static final int NEWEST_FORM = 10;

  /**
   * The highest storage format that this build runs. While it is above {@link #NEWEST_FORM}, it may
   * still change, and a cluster gets it only on request. In a release, the two are equal.
   */
  public static final int DEVELOPMENT_FORM = 11;

  /**
   * The oldest storage format in which a node serves. Older ones are only replayed, and a leader
   * raises them to exactly this one, which the release that introduced it can still open.
   */
  public static final int OLDEST_SERVED_FORM = 10;

  /** That of the first release. */
  private static final int OLDEST_FORM = 4;

  private final Rows rows;
  private final Machine machine;
  private final MachineMark newestMark;
  private final Optional<Code> configuredCode;
  private final Numbering numbering;
  private final SessionTable sessions;
  private final RequestTable requests;
  private final ArchiveRules archive;
  private final RetentionRules retention;
  private final AccessRules access;
  private final OperationDesk desk;
  private final AuditIndex auditIndex;
  private final HashChain hashes = new HashChain();
  private AppliedMark applied;
  private LogClock clock;
  private MachineMark mark;
  private String codeDigest;
  private long clusterLife;

  /**
   * Resumes from the state in {@code reader}. Later reads through it must see the changes of every
   * applied entry.
   *
   * @throws OtherMachineException if the state belongs to another state machine
   */
  public Chassis(StateReader reader, Blueprint blueprint) {
    applied = AppliedMark.read(reader);
    checkFormat(reader);
    mark = MachineMark.in(reader);
    newestMark = blueprint.mark();
    configuredCode = blueprint.code();
    codeDigest = StoredCode.digestIn(reader);
    if (applied.index() > 0) {
      newestMark.requireFitFor(mark, !codeDigest.isEmpty());
    }
    ChassisLimits limits = blueprint.chassisLimits();
    rows = new Rows(reader);
    clock = LogClock.in(rows);
    clusterLife = ClusterLife.idIn(rows);
    numbering = new Numbering(rows);
    sessions = new SessionTable(rows, limits.sessionsMax());
    machine = blueprint.build(rows, numbering);
    requests =
        new RequestTable(rows, limits.requestsMax(), () -> clock, machine::requestRetentionMillis);
    archive = new ArchiveRules(rows);
    retention = new RetentionRules(rows, archive);
    access = new AccessRules(rows, machine, archive, retention, applied.index());
    desk =
        new OperationDesk(
            rows,
            machine,
            blueprint.bodyForm(),
            numbering,
            sessions,
            requests,
            access,
            archive,
            limits);
    auditIndex = new AuditIndex(rows);
  }

  /**
   * Applies one entry. The caller must store the result's changes before it applies the next.
   *
   * @param withBodies whether to build the reply bodies of read-only commands, which only the node
   *     that answers the client needs. It does not affect the state.
   */
  public EntryResult apply(Entry entry, boolean withBodies) {
    Moment moment = momentOf(entry);
    MachineMark next = entry.machine() == null ? mark : entry.machine();
    newestMark.requireFitFor(next, entry.code() != null || !codeDigest.isEmpty());
    Step step = new Step(moment, next.version(), new AuditBlock.Writer());
    begin(entry.life(), step);
    raiseFormat(entry);
    boolean runsRules = take(entry.code(), next);
    if (runsRules) {
      become(next, step);
    }
    boolean isRewindUnfinished = false;
    if (runsRules && asksForRewind(entry)) {
      Moment earlier = new Moment(entry.index(), entry.term(), entry.stampMillis(), entry.server());
      Step rewound = new Step(earlier, step.version(), step.audit());
      isRewindUnfinished = !access.prepareRewind(earlier);
      if (!isRewindUnfinished && rewind(rewound)) {
        step = rewound;
        moment = earlier;
      }
    }
    if (rows.has(Feature.STEADY_TIME) && applied.index() > 0) {
      clock = clock.moved(applied.logTimeMillis(), moment, rows);
    }
    numbering.beginEntry(entry);
    if (rows.has(Feature.API_LEVEL_2) && applied.index() > 0) {
      resume(entry, step, runsRules);
    }
    if (runsRules) {
      machine.timePassed(step);
    }
    requests.endOld(moment);
    sessions.endUnused(moment);
    List<? extends Fact> acceptedFacts = machine.takeFacts(entry);
    List<Result> results = new ArrayList<>(entry.operations().size());
    EntryCosts costs = applyOperations(entry, moment, withBodies, results);
    machine.endEntry();
    long nextDueMillis = runsRules ? machine.nextDueMillis() : Long.MAX_VALUE;
    numbering.endEntry();
    sessions.endEntry(moment);
    requests.endEntry(moment);
    boolean hasEvents = access.hasEvents() || !step.audit().isEmpty();
    access.endEntry(moment);
    writeAudit(step.audit(), moment);
    archive.endEntry(step.audit(), auditIndex, applied.logTimeMillis(), moment);
    retention.endEntry(hasEvents, auditIndex, moment, clock.steadyMillis(moment.logTimeMillis()));
    Changes changes = close(moment);
    return new EntryResult(
        applied.index(),
        applied.term(),
        applied.logTimeMillis(),
        applied.hash(),
        results,
        costs,
        acceptedFacts,
        clusterLife,
        rowForm(),
        mark.version(),
        machine.isMoreDue()
            || isRewindUnfinished
            || requests.isDue(moment)
            || sessions.isMoreDue(moment)
            || archive.isMoreDue(),
        nextDueMillis,
        changes);
  }

  /** The state machine that this runtime hosts. */
  public Machine machine() {
    return machine;
  }

  /**
   * This node's state machine and its version, if the state records another. An upgrade puts it
   * into a log entry.
   */
  public Optional<MachineMark> newerMark() {
    return newestMark.equals(mark) ? Optional.empty() : Optional.of(newestMark);
  }

  /**
   * The jar that this node was started with, if the state holds another or none. An upgrade
   * replicates it through the log.
   */
  public Optional<Code> newerCode() {
    return configuredCode.filter(code -> !code.digest().equals(codeDigest));
  }

  public Standing standing() {
    return new Standing(
        applied,
        clusterLife,
        rowForm(),
        mark,
        codeDigest,
        access.changedIndex(),
        machine.status(),
        clock,
        sessions.replyIndexBytes(),
        rows.has(Feature.LASTING_REQUEST_IDS) ? machine.requestRetentionMillis() : 0);
  }

  /** The last applied entry's index, term and log time, and the state hash after it. */
  public AppliedMark applied() {
    return applied;
  }

  /** The id of the cluster incarnation; 0 in storage format 4, and before the first entry. */
  public long clusterLife() {
    return clusterLife;
  }

  /** How many sessions are open. */
  public int openSessions() {
    return sessions.count();
  }

  /** The state's storage format, from 4 to {@link #DEVELOPMENT_FORM}. */
  public int rowForm() {
    return Math.max(OLDEST_FORM, rows.form());
  }

  public boolean has(Feature feature) {
    return rows.has(feature);
  }

  private void resume(Entry entry, Step step, boolean runsRules) {
    Interruption interruption = Interruption.before(entry, applied.logTimeMillis(), rows);
    if (runsRules) {
      machine.resume(step, interruption);
    } else {
      interruption.keepIn(rows);
    }
  }

  private boolean asksForRewind(Entry entry) {
    return rows.has(Feature.TIME_REWIND)
        && entry.stampMillis() < applied.logTimeMillis()
        && entry.facts().contains(new LogClock.RewindRequest());
  }

  /** False, with nothing changed, if the state machine refuses. */
  private boolean rewind(Step step) {
    if (!machine.rewind(step, applied.logTimeMillis())) {
      return false;
    }
    sessions.rewind(step.moment());
    access.rewind(step.moment(), applied.logTimeMillis());
    archive.forgetReports();
    return true;
  }

  /** A stamp alone never sets log time back; the very first entry takes its stamp as it is. */
  private Moment momentOf(Entry entry) {
    if (entry.index() <= applied.index() || entry.term() < applied.term()) {
      throw new IllegalStateException(
          "entry " + entry.index() + " of term " + entry.term() + " cannot follow " + applied);
    }
    long now =
        applied.index() == 0
            ? entry.stampMillis()
            : Math.max(applied.logTimeMillis(), entry.stampMillis());
    return new Moment(entry.index(), entry.term(), now, entry.server());
  }

  /**
   * Begins a cluster incarnation, if the entry has one. That needs storage format 5, so a state of
   * format 4 is raised to it, and each row is converted when it is next written. A first entry
   * without an incarnation creates a state of format 4.
   */
  private void begin(ClusterLife life, Step step) {
    if (life != null) {
      boolean hasEarlierRows = applied.index() > 0 && !rows.has(Feature.INCARNATIONS);
      rows.have(Math.max(Feature.INCARNATIONS.firstFormat(), rows.form()));
      clusterLife = life.id();
      rows.put(Table.META, Keys.LIFE, new RowEncoder().number(clusterLife).toBytes());
      sessions.begin(life);
      archive.forgetReports();
      if (hasEarlierRows) {
        machine.upgrade(step, OLDEST_FORM);
      }
    } else if (applied.index() == 0) {
      rows.have(OLDEST_FORM);
    }
  }

  /** Formats after 5 need no migration of stored rows, and keep the cluster incarnation. */
  private void raiseFormat(Entry entry) {
    if (entry.rowForm() > rows.form()) {
      if (entry.rowForm() > DEVELOPMENT_FORM || !rows.has(Feature.INCARNATIONS)) {
        throw new IllegalStateException(
            "entry %d raises storage format %d to %d; this version knows formats up to %d"
                .formatted(entry.index(), rows.form(), entry.rowForm(), DEVELOPMENT_FORM));
      }
      rows.have(entry.rowForm());
    }
  }

  /** Stores the entry's part of a jar, if it has one. Returns false if more parts follow. */
  private boolean take(CodePart part, MachineMark next) {
    if (part == null) {
      return true;
    }
    if (!rows.has(Feature.STORED_JARS)) {
      throw new IllegalStateException("a jar in the log needs storage format 6");
    }
    StoredCode.add(rows, part);
    if (part.isLast()) {
      codeDigest = part.digest();
      machine.codeChanged();
    } else if (applied.index() == 0) {
      mark = new MachineMark(next.name(), 0);
      rows.put(Table.META, Keys.MACHINE, mark.encode());
    }
    return part.isLast();
  }

  private void become(MachineMark next, Step step) {
    if (!next.equals(mark)) {
      int from = applied.index() == 0 ? 0 : mark.version();
      mark = next;
      rows.put(Table.META, Keys.MACHINE, mark.encode());
      machine.upgrade(step, from);
    }
  }

  private EntryCosts applyOperations(
      Entry entry, Moment moment, boolean withBodies, List<Result> results) {
    Function<String, Body> bodies = withBodies ? machine::show : null;
    List<Cost> costs = new ArrayList<>(entry.operations().size());
    int fitting = 0;
    int place = 1;
    for (Operation operation : entry.operations()) {
      fitting = machine.isEntryFull() ? fitting : place;
      Cost before = machine.spent();
      results.add(desk.apply(operation, place, moment, bodies));
      costs.add(machine.spent().minus(before));
      place++;
    }
    return new EntryCosts(costs, fitting);
  }

  private void writeAudit(AuditBlock.Writer block, Moment moment) {
    if (!block.isEmpty()) {
      rows.put(Table.AUDIT, Keys.audit(moment.index()), block.toBytes(moment));
      auditIndex.add(moment.index(), block.users());
    }
  }

  /** The {@link AppliedMark} contains the hash, so it is the only row that is not hashed. */
  private Changes close(Moment moment) {
    List<Rows.Row> changed = rows.take();
    byte[] hash = hashes.next(applied.hash(), moment.index(), moment.logTimeMillis(), changed);
    applied = new AppliedMark(moment.index(), moment.term(), moment.logTimeMillis(), hash);
    changed.add(new Rows.Row(Table.META, Keys.APPLIED, applied.encode()));
    return new RowChanges(changed);
  }

  private void checkFormat(StateReader reader) {
    long form = Rows.formOf(reader);
    if (form > 0 && form < OLDEST_FORM) {
      throw new IllegalStateException(
          "found storage format " + form + ", which no release wrote; Rialto 0.5.0 converts it");
    }
    boolean known =
        applied.index() == 0 ? form == 0 : form >= OLDEST_FORM && form <= DEVELOPMENT_FORM;
    if (!known) {
      throw new IllegalStateException(
          "found storage format "
              + form
              + ", and the newest that this version supports is "
              + DEVELOPMENT_FORM);
    }
  }
}
