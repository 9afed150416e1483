package io.rialto.node.trading;

import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.sequencer.Request;
import io.rialto.proto.trading.Command;

/** For tests that hand commands to a sequencer without a port. */
public final class TradingRequests {
  private TradingRequests() {}

  /** As the port admits it; throws if it is invalid. */
  public static Request of(Command command) {
    return command.hasCall()
        ? TypedCommand.parse(CallRules.STANDARD.command(command.getCall().getType()), command)
        : new CourseCommand(command);
  }
}
