package io.rialto.launcher;

import io.rialto.logging.Logging;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs common subcommands in one JVM, on the two nodes that {@code scripts/archives.sh} has
 * started. The class data archives then hold what a follower, a leader, a quote and a session need.
 */
public final class ArchiveRun {
  private ArchiveRun() {}

  /** The argument is the cluster's directory. Exits with the code of the first failure. */
  public static void main(String[] arguments) throws IOException {
    Logging.startForSubcommand();
    Path cluster = Path.of(arguments[0]);
    Path workload =
        Files.writeString(
            cluster.resolve("workload.txt"),
            "[1] BUY,trainee,ABC,5000.00\n[2] COMMIT_BUY,trainee\n[3] DISPLAY_SUMMARY,trainee\n");
    run(cluster, "cluster", "lead", "n2");
    run(cluster, "cluster", "lead", "n1");
    run(cluster, "add", "trainee", "100000", "--json");
    run(cluster, "replay", workload.toString());
    run(cluster, "portfolio", "trainee");
    run(cluster, "summary", "trainee");
    run(cluster, "cluster", "status");
    System.out.println("all subcommands have run");
    System.exit(0);
  }

  private static void run(Path cluster, String... words) {
    String[] arguments =
        Stream.concat(Stream.of(words), Stream.of("--cluster", cluster.toString()))
            .toArray(String[]::new);
    int exitCode = RialtoMain.execute(RialtoMain.commandLineFor(arguments), arguments);
    if (exitCode != 0) {
      System.exit(exitCode);
    }
  }
}
