package io.rialto.node.raft.jars;

import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.nio.file.Path;

/** Writes a node's {@link ApplyProgress} for tests in other packages. */
public final class ProgressFiles {
  private ProgressFiles() {}

  public static void applied(Path directory, HashReport last, boolean isStopped)
      throws IOException {
    try (ApplyProgress progress = new ApplyProgress(directory)) {
      progress.applied(last.getLogIndex(), last.getHash().toByteArray());
      if (isStopped) {
        progress.stopped(last.getLogIndex());
      }
    }
  }
}
