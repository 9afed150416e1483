package io.rialto.node.backup;

import io.rialto.node.store.StoreException;
import io.rialto.node.worker.Worker;
import io.rialto.proto.shape.DurationText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The program behind {@code ./rialto backup} and {@code ./rialto restore}. */
@Command(
    name = "rialto",
    subcommands = {TakeCommand.class, RestoreCommand.class})
public final class BackupMain {
  static final int DONE = 0;
  static final int FAILED = 1;

  /** After a failure the next try follows this soon. */
  static final Duration AGAIN = Duration.ofMinutes(1);

  private BackupMain() {}

  public static void main(String[] arguments) {
    Worker.run(new BackupMain(), arguments);
  }

  /** The verbs. */
  public static CommandLine commandLine() {
    return new CommandLine(new BackupMain());
  }

  /** Reads 90s, 30m, 1h or 7d; null stays null. */
  static Duration duration(CommandSpec spec, String option, String text) {
    if (text == null) {
      return null;
    }
    return DurationText.parse(text)
        .orElseThrow(
            () ->
                new ParameterException(
                    spec.commandLine(),
                    option
                        + " must be a number followed by s, m, h or d, such as 1h, not \""
                        + text
                        + "\""));
  }

  /** The same, with the place that was worked on if the failure names no path. */
  static String reason(Exception failure, Path place) {
    String reason = reason(failure);
    boolean isBare = failure.getClass() == IOException.class && !reason.matches("(?s).*[/:].*");
    boolean namesPlace = List.of(reason.split(" ")).contains(String.valueOf(place));
    return (isBare && !namesPlace) || failure instanceof StoreException
        ? place + ": " + reason
        : reason;
  }

  /** Of a file's failure the message may be no more than the file's name. */
  static String reason(Exception failure) {
    if (failure instanceof AccessDeniedException denied) {
      return "permission denied: " + denied.getFile();
    }
    if (failure instanceof FileAlreadyExistsException taken) {
      return taken.getFile() + " is in the way";
    }
    if (failure instanceof FileSystemException ofFile && ofFile.getReason() != null) {
      return ofFile.getMessage();
    }
    if (failure instanceof StoreException && failure.getCause() != null) {
      return failure.getMessage() + ": " + failure.getCause().getMessage();
    }
    return failure instanceof FileSystemException || failure.getMessage() == null
        ? failure.toString()
        : failure.getMessage();
  }
}
