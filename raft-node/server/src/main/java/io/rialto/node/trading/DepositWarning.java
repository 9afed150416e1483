package io.rialto.node.trading;

import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;

/** Notices a deposit to a name that nobody can log in with, which is usually a typing error. */
final class DepositWarning {
  private DepositWarning() {}

  /**
   * Empty if there is nothing to warn of. It names other users, so it is for administrators only.
   */
  static String of(Command command, ReplicatedMachine machine) {
    if (!isDeposit(command)) {
      return "";
    }
    String name = command.getUser();
    try (StateView view = machine.briefView()) {
      User similar = AccessReader.similarUser(view, name);
      if (!AccessReader.state(view).isClosed() || (similar != null && similar.id().equals(name))) {
        return "";
      }
      return "there is no user "
          + name
          + ", so this account has no login"
          + (similar == null ? "" : ". Did you mean " + similar.id() + "?");
    } catch (NotOpenException starting) {
      // The sequencer refuses the command.
      return "";
    }
  }

  private static boolean isDeposit(Command command) {
    if (!command.getCall().getType().equals(MakeTransferRequest.getDescriptor().getFullName())) {
      return command.getKind() == CommandKind.ADD;
    }
    try {
      return MakeTransferRequest.parseFrom(command.getCall().getBody()).getType().equals("deposit");
    } catch (InvalidProtocolBufferException malformed) {
      // The command is refused as malformed.
      return false;
    }
  }
}
