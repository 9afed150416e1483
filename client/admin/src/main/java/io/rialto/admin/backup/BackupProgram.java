package io.rialto.admin.backup;

import io.rialto.admin.cluster.OfflineProgram;
import io.rialto.admin.cluster.Programs;
import io.rialto.client.cli.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the node's program for backups, which prints where the verb would. */
final class BackupProgram {

  private BackupProgram() {}

  /**
   * Blocks until it ends, and ends it if this process is told to, or is killed.
   *
   * @param environment what it finds there besides ours
   * @return its exit code
   */
  static int run(List<String> words, Map<String, String> environment)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Programs.below(Checkout.root()).backup(words));
    command.add(command.indexOf("-cp"), "-Drialto.parent=" + ProcessHandle.current().pid());
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().putAll(environment);
    Process program = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(program::destroy, "end-backup"));
    int exitCode = program.waitFor();
    // SIGINT and SIGTERM are how `backup --every` is meant to end.
    return exitCode == 130 || exitCode == 143
        ? exitCode
        : OfflineProgram.outcome(
            exitCode, new PrintWriter(System.err, true, Charset.defaultCharset()));
  }
}
