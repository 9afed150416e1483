package io.rialto.node.worker;

import io.rialto.client.cli.ShortUsageErrors;
import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.node.main.MachineOption;
import io.rialto.subprocess.ParentWatch;
import picocli.CommandLine;

/** The JVM that a subcommand of {@code ./rialto} starts for a tool. */
public final class Worker {
  private Worker() {}

  /** Runs a picocli command, and exits with its code or with the parent process. */
  public static void run(Object command, String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    Logging.startForServer();
    ParentWatch.start();
    MachineOption.replayQuietly();
    int exitCode =
        new CommandLine(command)
            // The parent has expanded them.
            .setExpandAtFiles(false)
            .setParameterExceptionHandler(new ShortUsageErrors())
            .execute(arguments);
    System.exit(output.exitCode(exitCode, false));
  }
}
