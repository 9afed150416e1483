package io.rialto.node.raft;

import io.rialto.node.process.Advice;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The Raft log holds damage that no crash explains: entries that this node has promised to keep may
 * be gone, so it must neither vote nor serve.
 */
public final class LogDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** For something that is missing, and so has no offset. */
  public LogDamagedException(Path directory, String what) {
    super("the log is damaged in " + directory + ": " + what + ". " + Advice.REBUILD_OR_RECOVER);
  }

  public LogDamagedException(Path file, long offset, String what) {
    super(
        "the log is damaged: "
            + file
            + " at byte "
            + offset
            + ": "
            + what
            + ". A torn end would have been repaired; this is none, so entries that this node has"
            + " acknowledged may be gone. "
            + Advice.REBUILD_OR_RECOVER);
  }
}
