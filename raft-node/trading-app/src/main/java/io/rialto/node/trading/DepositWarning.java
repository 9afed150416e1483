package io.rialto.node.trading;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;

/** Notices a deposit to a name that nobody can log in with, which is usually a typing error. */
final class DepositWarning {
  private DepositWarning() {}

  /**
   * Empty if there is nothing to warn of. It names other users, so it is for administrators only.
   */
  static String of(String name, ReplicatedMachine machine) {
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
}
