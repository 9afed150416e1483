package io.rialto.client.console;

import io.rialto.client.cli.OptionFiles;
import io.rialto.client.cli.ShortUsageErrors;
import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.metrics.Build;
import io.rialto.metrics.LogRotation;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The console's entry point. Its first argument is the subcommand, {@code console}. */
public final class ConsoleMain {

  private ConsoleMain() {}

  public static void main(String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    Logging.startForConsole();
    LogRotation.start();
    CommandLine console = new CommandLine(new ConsoleVerb());
    console.getCommandSpec().version(Build.of(ConsoleMain.class).line());
    CommandLine line =
        new CommandLine(CommandSpec.create().name("rialto"))
            .addSubcommand(console)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setParameterExceptionHandler(new ShortUsageErrors());
    try {
      System.exit(output.exitCode(line.execute(OptionFiles.resolve(line, arguments)), true));
    } catch (IllegalArgumentException unreadable) {
      line.getErr().println(unreadable.getMessage());
      System.exit(CommandLine.ExitCode.USAGE);
    }
  }
}
