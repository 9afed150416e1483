package io.rialto.admin.cluster.cli;

import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code cluster move}. */
@Command(
    name = "move",
    mixinStandardHelpOptions = true,
    description = {
      "Has a node serve at another address, while the others serve.",
      "Its successor there votes before it goes, and is called n1.2 after n1; n1 means it then.",
      NewcomerByHand.HOW
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:could not be done", "2:bad options"})
final class ClusterMoveVerb extends SuccessorVerb {

  static final String TO =
      "Where it is to listen, as RAFTHOST:PORT/HOST:PORT (default: free ports of its machine).";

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
