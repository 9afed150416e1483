package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Answer;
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
  private final PluggedRows rows;
  private Rules rules;
  private Step step;
  private EntryBudget room;

  /**
   * Starts with the code that is in force.
   *
   * @param inForce loads the code that the rows name at the moment
   */
  PluggedMachine(Supplier<Rules> inForce, RuleWatch watch, Rows state) {
    this.inForce = inForce;
    this.watch = watch;
    this.rules = inForce.get();
    this.state = state;
    this.rows = new PluggedRows(state);
  }

  @Override
  public void codeChanged() {
    rules = inForce.get();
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
  public void timePassed(Step now) {
    step = now;
    room = new EntryBudget();
    run("timePassed", () -> rules.service().timePassed(ownContext(step.version()), rows));
  }

  private void run(String name, Runnable rule) {
    keep(
        watch.inEntry(
            step.moment().index(),
            name,
            () -> {
              rule.run();
              return rows.take();
            }));
  }

  private Context ownContext(int version) {
    return new Context(step.moment().logTimeMillis(), "", true, version);
  }

  @Override
  public Answer execute(MachineCommand sent, String caller, long number, int place) {
    PluggedCommand command = (PluggedCommand) sent;
    Answer answer = decide(command, caller);
    List<Rows.Row> changed = rows.take();
    if (!answer.isRejected() && !room.take(changed)) {
      answer =
          Answer.rejected(
              Outcome.RULE_FAILED,
              Contract.FAILURE
                  + "the rows that one log entry changes are over the limit of "
                  + PluggedLimits.ENTRY_ROW_BYTES_MAX
                  + " bytes");
    }
    PluggedAudit.command(step, number, command, answer);
    if (!answer.isRejected()) {
      keep(changed);
      noteFact(command.call());
    }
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
  private Answer decide(PluggedCommand command, String caller) {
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
        method.name(),
        () ->
            ServiceCallGuard.of(
                method,
                PluggedLimits.REPLY_BYTES_MAX,
                rows,
                own -> rules.service().execute(request, context, own)));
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
    for (Rows.Row row : changed) {
      if (row.value() == null) {
        state.delete(row.table(), row.key());
      } else {
        state.put(row.table(), row.key(), row.value());
      }
      PluggedAudit.changed(step, row.key());
    }
  }
}
