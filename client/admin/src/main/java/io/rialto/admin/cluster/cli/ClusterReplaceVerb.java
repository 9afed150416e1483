package io.rialto.admin.cluster.cli;

import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code cluster replace}. */
@Command(
    name = "replace",
    mixinStandardHelpOptions = true,
    description = {
      "Puts a new node, with an empty disk, in the place of one that may be lost.",
      "The new one votes before the other one goes. It is called n1.2 after n1, and n1 means it then.",
      NewcomerByHand.HOW
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:done", "1:could not be done", "2:bad options"})
final class ClusterReplaceVerb extends SuccessorVerb {

  @Override
  String done() {
    return "replaced";
  }

  @Override
  Optional<String> address() {
    return Optional.empty();
  }
}
