package io.rialto.node.cluster.bootstrap;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether an empty node may begin a new cluster. A container's options stay for all its starts, so
 * its permit is a file in the data directory: that counts once, and is lost with the volume.
 *
 * @param isStanding whether the node has {@code --bootstrap}, and so needs no file
 */
public record BootstrapPermit(boolean isStanding, Path dataDirectory) {
  boolean isGiven() {
    return isStanding || Files.exists(signal());
  }

  /** To be called once a cluster exists, or the node has stored a term of the new one. */
  public void expire() throws IOException {
    if (Files.exists(signal())) {
      DurableFiles.delete(signal());
    }
  }

  /** What a node says that has found all members empty, and has no permit. */
  String refusal() {
    return "no member holds data, and this node begins no cluster by itself. If the cluster has run"
        + " before, put its volumes back or restore a backup. Only for a new, empty cluster, create"
        + " the file "
        + signal()
        + " on each member";
  }

  private Path signal() {
    return DataFile.BOOTSTRAP_SIGNAL.in(dataDirectory);
  }
}
