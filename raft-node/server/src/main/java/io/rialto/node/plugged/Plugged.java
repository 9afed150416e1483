package io.rialto.node.plugged;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Service;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.StateReader;
import io.rialto.proto.trading.MachineCall;

/** A machine that is plugged in. Any thread. */
public record Plugged(Service service, Contract contract) implements Blueprint {

  /** Throws {@link IllegalArgumentException} if its contract cannot be carried. */
  public Plugged(Service service) {
    this(service, new Contract(service));
  }

  @Override
  public MachineMark mark() {
    return new MachineMark(contract.name(), service.version());
  }

  @Override
  public ChassisLimits chassisLimits() {
    return ChassisLimits.STANDARD;
  }

  @Override
  public Body.Form bodyForm() {
    return PluggedReply.FORM;
  }

  @Override
  public Machine build(Rows rows, Numbering numbering) {
    return new PluggedMachine(service, contract, rows);
  }

  /**
   * Answers a query by a view of the rows; throws {@link IllegalArgumentException} if it is none.
   */
  public Answer query(MachineCall call, Context context, StateReader view) {
    Contract.Method method = contract.query(call.getType());
    Message query = method.parseRequest(call.getBody());
    return ServiceCallGuard.of(
        method,
        PluggedLimits.QUERY_REPLY_BYTES_MAX,
        new PluggedRows(view),
        rows -> service.query(query, context, rows));
  }
}
