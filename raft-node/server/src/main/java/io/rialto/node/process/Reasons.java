package io.rialto.node.process;

import java.nio.file.FileSystemException;

/** Failures in words. */
public final class Reasons {

  private Reasons() {}

  /** With its causes, which often hold the file's name or RocksDB's own words. */
  public static String of(Throwable failure) {
    StringBuilder reasons = new StringBuilder();
    for (Throwable one = failure; one != null; one = one.getCause()) {
      boolean isTelling = one.getMessage() != null && !(one instanceof FileSystemException);
      String reason = isTelling ? one.getMessage() : one.toString();
      if (reasons.indexOf(reason) < 0) {
        reasons.append(reasons.isEmpty() ? "" : ": ").append(reason);
      }
    }
    return reasons.toString();
  }
}
