package io.rialto.admin.cluster;

import io.rialto.admin.ExitCodes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** Runs one of the node's programs that work on the files of stopped nodes. */
public final class OfflineProgram {

  /** HotSpot's, for {@code ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  private OfflineProgram() {}

  /** Blocks until it ends, and ends it if this process is told to. Returns 0, 1 or 2. */
  public static int run(List<String> command, PrintWriter out, PrintWriter error)
      throws IOException, InterruptedException {
    Process program = new ProcessBuilder(command).start();
    Runtime.getRuntime().addShutdownHook(new Thread(program::destroy, "end-offline-program"));
    Thread errors = new Thread(() -> pass(program.errorReader(), error), "offline-errors");
    errors.start();
    pass(program.inputReader(), out);
    errors.join();
    return outcome(program.waitFor(), error);
  }

  /** The subcommand's exit code for that of its program; explains those that the JVM caused. */
  public static int outcome(int exitCode, PrintWriter error) {
    if (exitCode <= ExitCodes.USAGE) {
      return exitCode;
    }
    error.println(
        exitCode == OUT_OF_MEMORY
            ? "out of memory: repeat this with a larger heap, such as RIALTO_JVM_OPTIONS=-Xmx4g"
            : "the JVM that did the work was stopped or has crashed (exit code " + exitCode + ")");
    error.flush();
    return ExitCodes.FAILED;
  }

  private static void pass(BufferedReader from, PrintWriter to) {
    from.lines()
        .forEach(
            line -> {
              to.println(line);
              to.flush();
            });
  }
}
