package io.rialto.node.ops;

import io.rialto.files.DurableFiles;
import io.rialto.node.ops.Identity.ForeignDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An empty file that exists from before a node acknowledges anything until it has stopped cleanly.
 * So every copy of a running node's directory has it, and so has the directory of a crashed one.
 */
public final class RunningMark {
  private final Path file;
  private volatile boolean isOwn;

  public RunningMark(Path dataDirectory) {
    file = DataFile.RUNNING.in(dataDirectory);
  }

  /** Comes before Ratis starts. */
  public void set() throws IOException {
    if (Files.notExists(file)) {
      DurableFiles.write(file, "");
    }
    isOwn = true;
  }

  /** Comes after Ratis has stopped. A start that was refused leaves the mark that it found. */
  public void clear() throws IOException {
    if (isOwn) {
      isOwn = false;
      DurableFiles.delete(file);
    }
  }

  /** For a sole voter at a new address, which has nobody to tell it what a copy lacks. */
  public void requireCleanStop(String nodeId) throws ForeignDirectoryException {
    if (Files.exists(file)) {
      throw new ForeignDirectoryException(
          nodeId
              + " is the only voter and has a new address, but this data directory was not stopped"
              + " cleanly. If it was copied while the node ran, it lacks the commands since then:"
              + " stop that node with SIGTERM, and copy its directory again. If the node crashed,"
              + " and has not run since this directory was taken from it, delete "
              + file
              + " and start again");
    }
  }
}
