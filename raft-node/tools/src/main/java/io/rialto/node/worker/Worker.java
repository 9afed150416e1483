package io.rialto.node.worker;

import io.rialto.client.cli.ShortUsageErrors;
import io.rialto.node.plugged.MachineOption;
import io.rialto.subprocess.ParentWatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/** The JVM that a subcommand of {@code ./rialto} starts for a tool. */
public final class Worker {
  private Worker() {}

  /** Runs a picocli command, and exits with its code or with the parent process. */
  public static void run(Object command, String[] arguments) {
    ParentWatch.start();
    MachineOption.replayQuietly();
    Logger.getLogger("").setLevel(Level.WARNING);
    System.exit(
        new CommandLine(command)
            // The parent has expanded them.
            .setExpandAtFiles(false)
            .setParameterExceptionHandler(new ShortUsageErrors())
            .execute(arguments));
  }
}
