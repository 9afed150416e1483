package io.rialto.node.plugged;

import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.proto.trading.MachineCall;

/** A command of a machine that is plugged in, as the log has it. */
public record PluggedCommand(String user, long number, MachineCall call) implements MachineCommand {

  @Override
  public void writeTo(RowEncoder out) {
    out.text(user)
        .number(number)
        .text(call.getType())
        .block(call.getBody().toByteArray())
        .number(call.getSignedAtMillis());
  }
}
