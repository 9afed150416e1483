package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * A typed command, as the log has it; since storage format 7.
 *
 * @param type the full name of its request's message
 */
public record Call(String user, long number, String type, ByteString body)
    implements MachineCommand {
  /** No {@link CommandKind} has this number, so a call never has a command's digest. */
  private static final int KIND = 0;

  @Override
  public void writeTo(RowEncoder out) {
    out.byte1(KIND).text(user).number(number).text(type).block(body.toByteArray());
  }
}
