package io.rialto.admin.cluster.cli;

import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code cluster move}. */
@Command(
    name = "move",
    mixinStandardHelpOptions = true,
    description = {
      "Moves a node to another address while the cluster keeps running.",
      "A successor at the new address becomes a voting member before the old node is"
          + " removed. The successor of n1 has the id n1.2, and the name n1 then refers to"
          + " it.",
      NewcomerByHand.HOW
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:the operation failed", "2:invalid options"})
final class ClusterMoveVerb extends SuccessorVerb {

  static final String TO =
      "The new node's Raft and client addresses, as RAFTHOST:PORT/HOST:PORT (default:"
          + " free ports on its host).";

  @Option(names = "--to", paramLabel = "ADDRESS", description = TO)
  private Optional<String> address = Optional.empty();

  @Override
  String done() {
    return "moved";
  }

  @Override
  Optional<String> address() {
    return address;
  }
}
