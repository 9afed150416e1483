package io.rialto.node.store;

import java.io.IOException;
import java.nio.file.Path;

/** A file has been read, and does not hold what was written to it. */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(Path file, Throwable cause) {
    super(file + " is damaged", cause);
  }
}
