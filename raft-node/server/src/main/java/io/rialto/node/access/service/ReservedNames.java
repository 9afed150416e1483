package io.rialto.node.access.service;

import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.KnownUsers;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import java.util.Optional;
import java.util.Set;

/**
 * The names under which a trading cluster audited its own work before storage format 8. Whoever
 * signed up under one would find those records in their history.
 */
final class ReservedNames {
  private static final Set<String> NAMES = Set.of("admin", "ranking");

  private ReservedNames() {}

  /**
   * Also names that a command line takes for an option or a file, or that the ranking leaves out.
   */
  static Optional<String> fault(String user) {
    if (user.startsWith("-") || user.startsWith("@")) {
      return Optional.of("a name cannot begin with - or @");
    }
    return user.startsWith("prove-")
        ? Optional.of("names that begin with prove- are reserved for test accounts")
        : Optional.empty();
  }

  /** Throws a refusal if such records exist. A taken name is left to the log. */
  static void requireFree(ReplicatedMachine machine, String name) {
    if (!NAMES.contains(name) || !machine.blueprint().mark().equals(MachineMark.BUILT_IN)) {
      return;
    }
    try (StateView view = machine.view()) {
      if (AccessReader.user(view, name) == null
          && KnownUsers.has(view, name, view.applied().index())) {
        Reads.require(Refusal.invalid("the name " + name + " is reserved; choose another"));
      }
    }
  }
}
