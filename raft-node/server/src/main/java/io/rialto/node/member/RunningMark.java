package io.rialto.node.member;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A file with the node's Raft address. It exists from before a node acknowledges anything until it
 * has stopped cleanly. So every copy of a running node's directory has it, and so has the directory
 * of a crashed one.
 */
public final class RunningMark {
  private final Path file;
  private final Member self;
  private volatile boolean isOwn;

  public RunningMark(Path dataDirectory, Member self) {
    file = DataFile.RUNNING.in(dataDirectory);
    this.self = self;
  }

  /** Comes before Ratis starts. */
  public void set() throws IOException {
    if (Files.notExists(file) || isFromElsewhere()) {
      DurableFiles.write(file, content());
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

  private String content() {
    return self.raft() + "\n";
  }

  /** Whether the node was running at another address when this directory was taken from it. */
  public boolean isFromElsewhere() throws IOException {
    return Files.exists(file)
        && !Arrays.equals(Files.readAllBytes(file), content().getBytes(StandardCharsets.UTF_8));
  }

  /** For a sole voter, which has nobody to tell it what a copy lacks. */
  public void requireCleanStopIfMoved() throws IOException, ForeignDirectoryException {
    if (isFromElsewhere()) {
      throw new ForeignDirectoryException(
          self.id() + " is the only voter and has a new address, but " + doubt());
    }
  }

  /** What to tell the operator of a directory that {@link #isFromElsewhere}. */
  public String doubt() {
    return "this data directory was not stopped cleanly. If it was copied while the node ran, it"
        + " lacks the commands since then: stop that node with SIGTERM, and copy its directory into"
        + " an empty one. If the node crashed, and has not run since this directory was taken from"
        + " it, delete "
        + file
        + " and start again";
  }
}
