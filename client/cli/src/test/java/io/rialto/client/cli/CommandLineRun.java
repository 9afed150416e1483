package io.rialto.client.cli;

import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.sdk.VirtualClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** One run of the command line, as a user would type it, with what it printed. */
record CommandLineRun(int exitCode, String out, String error) {

  /** The command line as a process of its own, for what a test cannot see from within. */
  public static void main(String[] arguments) {
    System.exit(line(CommandSpec.create()).execute(arguments));
  }

  static CommandLineRun of(String... arguments) {
    return run(line(CommandSpec.create()), arguments);
  }

  /** For a run that lasts until its deadline, which then takes no time. */
  static CommandLineRun onVirtualTime(InMemoryServer node, String... arguments) {
    Connector connector = options -> VirtualClient.connect(options, node);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--endpoints", node.endpoint()));
    return run(line(CommandSpec.wrapWithoutInspection(connector)), all.toArray(String[]::new));
  }

  static CommandLineRun run(CommandLine line, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter error = new StringWriter();
    line.setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(error));
    int exitCode = line.execute(arguments);
    return new CommandLineRun(exitCode, out.toString(), error.toString());
  }

  private static CommandLine line(CommandSpec root) {
    CommandLine line = new CommandLine(root.name("rialto"));
    TradingCommands.all().forEach(line::addSubcommand);
    line.setParameterExceptionHandler(new ShortUsageErrors());
    return line;
  }
}
