package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Relocation.Kind;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code cluster up} for a directory that may have been moved or copied. */
final class RelocationChoice {

  @Option(
      names = "--moved",
      description =
          "This directory is the cluster, and no other will run as it:"
              + " keep the cluster's id and ports.")
  private boolean isMoved;

  @Option(names = "--copied", description = "The directory is a copy: start a separate cluster.")
  private boolean isCopied;

  Optional<Kind> stated() {
    if (isMoved && isCopied) {
      throw new IllegalArgumentException("give either --moved or --copied");
    }
    return isMoved || isCopied ? Optional.of(isMoved ? Kind.MOVED : Kind.COPIED) : Optional.empty();
  }

  /**
   * Starting it would ignore the option, and separating it could cost a real cluster its API keys.
   */
  void refuseCopiedInPlace(Path place) throws ClusterException {
    if (isCopied) {
      throw new ClusterException(
          place
              + " is at the path of the cluster that it describes. If it is that cluster, omit --copied;"
              + " if it is a copy, rename the directory, and start it there with --copied");
    }
  }
}
