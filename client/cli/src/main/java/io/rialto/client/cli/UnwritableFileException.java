package io.rialto.client.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** What a user named cannot be written; the message names it and says what to do. */
final class UnwritableFileException extends IOException {

  private static final long serialVersionUID = 1;

  private UnwritableFileException(Path named, String why, IOException cause) {
    super(
        "cannot write "
            + (named.equals(OutputFile.STANDARD_OUTPUT) ? "to standard output" : named)
            + ": "
            + why,
        cause);
  }

  /** For a folder where a file was to be. */
  static UnwritableFileException folder(Path named) {
    return new UnwritableFileException(named, "it is a folder; name a file in it", null);
  }

  /** For a file where a folder was to be. */
  static UnwritableFileException file(Path named) {
    return new UnwritableFileException(named, "it is a file; name a folder", null);
  }

  static UnwritableFileException of(Path named, IOException cause) {
    boolean onDisk =
        !named.equals(OutputFile.STANDARD_OUTPUT)
            && (Files.isRegularFile(named) || !Files.exists(named));
    String advice =
        onDisk
            ? "check that disk (df), or name a path on another disk"
            : "check the program that reads the output, or name a regular file";
    return new UnwritableFileException(named, inWords(cause, advice), cause);
  }

  private static String inWords(IOException cause, String advice) {
    if (cause instanceof NoSuchFileException missing) {
      return "there is no folder " + missing.getFile() + "; make it first, or name another";
    }
    if (cause instanceof AccessDeniedException) {
      return "you are not allowed to; name another place, or have the permissions changed";
    }
    String reason =
        cause instanceof FileSystemException fault ? fault.getReason() : cause.getMessage();
    return (reason == null ? cause : reason) + "; " + advice;
  }
}
