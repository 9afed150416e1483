package io.rialto.admin.cluster;

import io.rialto.client.cli.Reason;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts processes that outlive the one that starts them, and the terminal: in a session of their
 * own where the system has {@code setsid}, reading nothing, writing to a file.
 */
public final class Launch {

  /** macOS has the system call but not the program. */
  static final List<String> SETSID_BY_PERL =
      List.of("/usr/bin/perl", "-MPOSIX", "-e", "setsid; exec { $ARGV[0] } @ARGV; exit 127", "--");

  private static final List<List<String>> SESSION_STARTERS =
      List.of(List.of("/usr/bin/setsid"), List.of("/bin/setsid"), SETSID_BY_PERL);

  /** The variable that tells a program which log to rotate. */
  public static final String LOG_FILE = "RIALTO_LOG_FILE";

  private Launch() {}

  /** Starts a program whose output is appended to a log, with further environment variables. */
  public static Process start(
      List<String> command, Map<String, String> environment, Path directory, Path log)
      throws ClusterException {
    List<String> whole = new ArrayList<>();
    SESSION_STARTERS.stream()
        .filter(starter -> Files.isExecutable(Path.of(starter.get(0))))
        .findFirst()
        .ifPresent(whole::addAll);
    whole.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(whole)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectInput(new File("/dev/null"))
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().put(LOG_FILE, log.toAbsolutePath().toString());
    builder.environment().putAll(environment);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new ClusterException("could not start " + command.get(0) + ": " + Reason.of(e), e);
    }
  }

  /**
   * How a process ended; empty while it runs. Between its end and the moment when this program has
   * taken notice its exit code is there but not known: that is waited for.
   */
  static Optional<Integer> exitCode(Process process) throws ClusterException {
    if (ProcessMark.of(process.toHandle()).isRunning()) {
      return Optional.empty();
    }
    try {
      return process.waitFor(ClusterLimits.KILL_MAX.toMillis(), TimeUnit.MILLISECONDS)
          ? Optional.of(process.exitValue())
          : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while process " + process.pid() + " ended", e);
    }
  }
}
