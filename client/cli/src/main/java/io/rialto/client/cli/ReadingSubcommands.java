package io.rialto.client.cli;

import java.util.List;
import picocli.CommandLine;

/** Tells whether a subcommand can be run again if its output is lost. */
public final class ReadingSubcommands {
  private ReadingSubcommands() {}

  /**
   * Whether a command line has run a {@link ReadOnly} one, or has only printed its help or version.
   */
  public static boolean hasRun(CommandLine root) {
    if (root.getParseResult() == null) {
      return false;
    }
    List<CommandLine> path = root.getParseResult().asCommandLineList();
    Object subcommand = path.getLast().getCommand();
    return path.stream()
            .anyMatch(line -> line.isUsageHelpRequested() || line.isVersionHelpRequested())
        || subcommand instanceof MachineVerb
        || (subcommand != null && subcommand.getClass().isAnnotationPresent(ReadOnly.class));
  }
}
