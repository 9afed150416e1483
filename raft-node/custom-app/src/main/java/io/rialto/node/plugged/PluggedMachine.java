package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.ServiceV2;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.RuleGuard;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Interruption;
import io.rialto.node.machine.chassis.KnownUsers;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.Step;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.trading.MachineCall;
import java.util.List;
import java.util.function.Supplier;

/** A service on the chassis. One thread. */
final class PluggedMachine implements Machine {
  private final Supplier<Rules> inForce;
  private final RuleWatch watch;
  private final Rows state;
  private PluggedRows rows;
  private Rules rules;
  private Step step;
  private EntryBudget room = new EntryBudget(false, false);
  private long changedIndex;
  private long requestRetentionMillis;

  /**
   * Starts with the code that is in force.
   *
   * @param inForce loads the code that the rows name at the moment
   */
  PluggedMachine(Supplier<Rules> inForce, RuleWatch watch, Rows state) {
    this.inForce = inForce;
    this.watch = watch;
    this.state = state;
    codeChanged();
  }

  @Override
  public void codeChanged() {
    rules = inForce.get();
    rows = new PluggedRows(state, rules.isLevel2());
    requestRetentionMillis = rules.requestRetentionMillis();
  }

  @Override
  public long requestRetentionMillis() {
    return requestRetentionMillis;
  }

  @Override
  public void upgrade(Step now, int from) {
    step = now;
    for (int version = from + 1; version <= step.version(); version++) {
      Context context = ownContext(version);
      run("upgrade", () -> rules.service().upgrade(context, rows));
    }
  }

  @Override
  public boolean rewind(Step earlier, long fromMillis) {
    step = earlier;
    boolean agrees =
        watch.inEntry(
            step.moment().index(),
            "rewindTime",
            () -> rules.service().rewindTime(ownContext(step.version()), fromMillis, rows));
    List<Rows.Row> changed = rows.take();
    if (agrees) {
      keep(changed);
    }
    return agrees;
  }

  @Override
  public void resume(Step now, Interruption interruption) {
    if (!(rules.service() instanceof ServiceV2 service)) {
      return;
    }
    step = now;
    Context context = ownContext(step.version());
    long sinceMillis = interruption.sinceMillis();
    if (interruption.isRestored()) {
      PluggedAudit.callback(step, "restored", 0);
      run("restored", () -> service.restored(context, rows));
    }
    if (context.timeMillis() - sinceMillis > RuleLimits.ENTRY_GAP_MILLIS_MAX) {
      PluggedAudit.callback(step, "resumed", sinceMillis);
      run("resumed", () -> service.resumed(context, sinceMillis, rows));
    }
  }

  @Override
  public void timePassed(Step now) {
    if (rules.isLevel2() && !state.has(Feature.API_LEVEL_2)) {
      // In storage format 5 the configured jar runs, which no upgrade has checked.
      throw new IllegalStateException(rules.whyUnfitFor(0).orElseThrow());
    }
    step = now;
    room = new EntryBudget(rules.isLevel2(), state.has(Feature.BOUNDED_ENTRIES));
    boolean hasChanged =
        run("timePassed", () -> rules.service().timePassed(ownContext(step.version()), rows));
    if (hasChanged && rules.isLevel2()) {
      PluggedAudit.callback(step, "timePassed", 0);
    }
  }

  @Override
  public long nextDueMillis() {
    if (!(rules.service() instanceof ServiceV2 service)) {
      return Long.MAX_VALUE;
    }
    long index = step.moment().index();
    long dueMillis =
        watch.inEntry(
            index,
            "nextDueMillis",
            () ->
                RuleGuard.nextDueMillis(
                    service, ownContext(step.version()), rows, changedIndex == index));
    // Drops what it has written through a cast.
    rows.take();
    return dueMillis;
  }

  /** Returns whether the rule has changed rows. */
  private boolean run(String name, Runnable rule) {
    List<Rows.Row> changed =
        watch.inEntry(
            step.moment().index(),
            name,
            () -> {
              rule.run();
              return rows.take();
            });
    keep(changed);
    return !changed.isEmpty();
  }

  private Context ownContext(int version) {
    return new Context(step.moment().logTimeMillis(), "", true, version);
  }

  @Override
  public Cost spent() {
    return room.spent();
  }

  @Override
  public boolean isEntryFull() {
    return room.isFull();
  }

  @Override
  public Answer execute(MachineCommand sent, String caller, long number, int place) {
    PluggedCommand command = (PluggedCommand) sent;
    boolean isBounded = state.has(Feature.BOUNDED_ENTRIES);
    int auditBytes = step.audit().bytes();
    long accesses = rows.accesses();
    if (isBounded) {
      rows.limitChanges();
    }
    Answer answer = decide(command, caller, place);
    List<Rows.Row> changed = rows.take();
    if (!answer.isRejected() && !room.fits(changed)) {
      answer = ServiceCallGuard.rejected(RuleGuard.entryFull(rules.service()));
    }
    PluggedAudit.command(step, number, command, answer);
    if (!answer.isRejected()) {
      // A watch needs each changed key only once for an entry.
      changed.forEach(row -> keep(row, room.take(row) || !isBounded));
      noteFact(command.call());
    }
    // The reply is in the audit event, and also stored for retries and sent.
    int replyBytes = answer.message().length() + PluggedReply.bytesOf(answer.body()).size();
    room.spend(step.audit().bytes() - auditBytes + 2L * replyBytes, rows.accesses() - accesses);
    return answer;
  }

  /** Whoever has sent a command. */
  @Override
  public boolean knows(String user) {
    return KnownUsers.has(state, user, step.moment().index());
  }

  /**
   * A command that a configured jar cannot read halts the node: the leader's could. One that the
   * stored jar cannot read was accepted before that jar came, and all nodes reject it.
   */
  private Answer decide(PluggedCommand command, String caller, int place) {
    MachineCall call = command.call();
    if (!caller.isEmpty() && !caller.equals(command.user())) {
      return Answer.rejected(
          Outcome.PERMISSION_DENIED, caller + " may not act for " + command.user());
    }
    if (call.getSignedAtMillis() != 0 && call.getSignedAtMillis() <= newestFactMillis(call)) {
      return Answer.rejected(
          Outcome.RULE_FAILED, "this fact is no newer than that of " + newestFactMillis(call));
    }
    Contract.Method method;
    Message request;
    try {
      method = rules.contract().command(call.getType());
      request = method.parseRequest(call.getBody());
    } catch (IllegalArgumentException unreadable) {
      if (StoredCode.digestIn(state).isEmpty()) {
        throw unreadable;
      }
      return Answer.rejected(Outcome.RULE_FAILED, "the jar in force cannot read this command");
    }
    Context context =
        new Context(
            step.moment().logTimeMillis(), command.user(), caller.isEmpty(), step.version());
    return watch.inEntry(
        step.moment().index(),
        place,
        method.name(),
        () ->
            ServiceCallGuard.of(
                rules.service(),
                method,
                rows,
                () -> rules.service().execute(request, context, rows)));
  }

  private long newestFactMillis(MachineCall call) {
    byte[] row = state.get(Table.FACTS, call.getTypeBytes().toByteArray());
    return row == null ? 0 : new RowDecoder(row).number();
  }

  private void noteFact(MachineCall call) {
    if (call.getSignedAtMillis() != 0) {
      state.put(
          Table.FACTS,
          call.getTypeBytes().toByteArray(),
          new RowEncoder().number(call.getSignedAtMillis()).toBytes());
    }
  }

  private void keep(List<Rows.Row> changed) {
    changed.forEach(row -> keep(row, true));
  }

  private void keep(Rows.Row row, boolean isAudited) {
    if (row.value() == null) {
      state.delete(row.table(), row.key());
    } else {
      state.put(row.table(), row.key(), row.value());
    }
    if (isAudited) {
      PluggedAudit.changed(step, row.key());
    }
    changedIndex = step.moment().index();
  }
}
