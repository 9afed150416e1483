package io.rialto.admin.cluster;

import io.rialto.admin.ExitCodes;
import io.rialto.files.StandardOutput;
import io.rialto.subprocess.ParentWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs a JVM that does a subcommand's work and ends with this one. Its main method calls {@link
 * ParentWatch#start}.
 */
public final class WorkerJvm {

  /** HotSpot's, for {@code ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> RUNNING.forEach(WorkerJvm::stop), "stop-workers"));
  }

  private WorkerJvm() {}

  /** Starts it. The caller must leave its standard input alone. */
  public static Process start(ProcessBuilder builder) throws IOException {
    List<String> command = new ArrayList<>(builder.command());
    command.add(1, ParentWatch.JVM_OPTION);
    Process worker = builder.command(command).redirectInput(ProcessBuilder.Redirect.PIPE).start();
    RUNNING.add(worker);
    worker.onExit().thenAccept(RUNNING::remove);
    return worker;
  }

  /** SIGTERM lets a worker delete its temporary files, and a container ends with this process. */
  private static void stop(Process worker) {
    worker.toHandle().destroy();
    worker
        .onExit()
        .completeOnTimeout(worker, ClusterLimits.STOP_GRACE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    worker.toHandle().destroyForcibly();
  }

  /**
   * Blocks until it ends. It shares this process's standard output and error.
   *
   * @param environment added to ours; for secrets, since all users can see arguments
   */
  public static int run(List<String> command, Map<String, String> environment, PrintWriter error)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().putAll(environment);
    int exitCode = start(builder).waitFor();
    // SIGINT and SIGTERM are how `backup --every` is meant to end.
    return exitCode == 130 || exitCode == 143 ? exitCode : outcome(exitCode, error);
  }

  /** Blocks until it ends, and copies the lines that it prints. Returns 0, 1 or 2. */
  public static int run(List<String> command, PrintWriter out, PrintWriter error)
      throws IOException, InterruptedException {
    Process program = start(new ProcessBuilder(command));
    Thread errors = new Thread(() -> pass(program.errorReader(), error), "worker-errors");
    errors.start();
    pass(program.inputReader(), out);
    errors.join();
    return outcome(program.waitFor(), error);
  }

  /** The subcommand's exit code for that of its program; explains those that the JVM caused. */
  static int outcome(int exitCode, PrintWriter error) {
    if (exitCode <= ExitCodes.USAGE || exitCode == StandardOutput.DONE_BUT_LOST) {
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
