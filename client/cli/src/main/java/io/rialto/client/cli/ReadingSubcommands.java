package io.rialto.client.cli;

import io.rialto.files.StandardOutput;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * The subcommands that can be run again if their output is lost. One that changes something only at
 * times is listed, and then calls {@link StandardOutput#noteChange}. Any other counts as a change.
 */
public final class ReadingSubcommands {

  /** Each with its parents' names. */
  public static final Set<String> NAMES =
      Set.of(
          "access show",
          "actions",
          "archive list",
          "archive status",
          "archive verify",
          "check",
          "class list",
          "cluster log",
          "cluster status",
          "companies",
          "dumplog",
          "events",
          "generate",
          "halts",
          "inspect",
          "invitations list",
          "keys list",
          "orders export",
          "orders list",
          "orders show",
          "portfolio",
          "price",
          "prices",
          "ranking",
          "rules show",
          "summary",
          "tiers show",
          "transfers list",
          "users list",
          "users log",
          "watch");

  private ReadingSubcommands() {}

  /** Whether a command line has run one of them, or has only printed its help or version. */
  public static boolean hasRun(CommandLine root) {
    if (root.getParseResult() == null) {
      return false;
    }
    List<CommandLine> path = root.getParseResult().asCommandLineList();
    return path.stream()
            .anyMatch(line -> line.isUsageHelpRequested() || line.isVersionHelpRequested())
        || path.getLast().getCommand() instanceof MachineVerb
        || NAMES.contains(
            path.stream()
                .skip(1)
                .map(CommandLine::getCommandName)
                .collect(Collectors.joining(" ")));
  }
}
