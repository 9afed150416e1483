package io.rialto.quoteproxy;

import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.metrics.LogRotation;
import io.rialto.net.NameLookups;
import io.rialto.proto.shape.SavedText;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The program's entrance: its first argument is the verb.
 *
 * <p>Exit codes: 0 done, 1 could not start or broke off, 2 wrong usage, 143 stopped by SIGTERM.
 */
@Command(
    name = "rialto",
    description = "The quote proxy and the quote simulator.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    subcommands = {QuoteProxyVerb.class, QuoteSimulatorVerb.class},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      " 0:done",
      " 1:failed to start, or failed while running; see standard error",
      " 2:invalid options",
      "143:stopped by SIGTERM"
    })
public final class QuoteProxyMain {

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean isHelpAsked;

  private QuoteProxyMain() {}

  /** Runs one verb until it ends or the process is told to stop. */
  public static void main(String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    NameLookups.keepShortly();
    Logging.startForServer();
    LogRotation.start();
    CommandLine line = commandLine();
    try {
      System.exit(output.exitCode(line.execute(SavedText.withOptionFiles(arguments)), true));
    } catch (IllegalArgumentException unreadable) {
      line.getErr().println(unreadable.getMessage());
      System.exit(CommandLine.ExitCode.USAGE);
    }
  }

  public static CommandLine commandLine() {
    return new CommandLine(new QuoteProxyMain())
        .registerConverter(Endpoint.class, Endpoint::parse)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setUsageHelpAutoWidth(true)
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              String why = failure.getMessage() == null ? failure.toString() : failure.getMessage();
              command.getErr().println(command.getCommandName() + ": " + why);
              return failure instanceof IllegalArgumentException
                  ? CommandLine.ExitCode.USAGE
                  : CommandLine.ExitCode.SOFTWARE;
            });
  }
}
