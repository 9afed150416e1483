package io.rialto.launcher;

import io.rialto.client.cli.Subcommands;
import io.rialto.files.StandardOutput;
import io.rialto.node.main.NodeMain;
import io.rialto.quoteproxy.QuoteProxyMain;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code ./rialto --help} and {@code ./rialto completion}, both generated from the programs'
 * command lines. The launcher puts all programs on the class path for it.
 */
public final class HelpMain {

  private HelpMain() {}

  public static void main(String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    CommandLine all = allSubcommands();
    int exitCode = CommandLine.ExitCode.OK;
    if (arguments[0].equals("help")) {
      printHelp(all, List.of(arguments).subList(1, arguments.length));
    } else {
      exitCode = all.execute(arguments);
    }
    System.exit(output.exitCode(exitCode, true));
  }

  /**
   * Prints the help of the named subcommand, or else the overview. An unknown name is no error,
   * because it may belong to a custom state machine.
   */
  static void printHelp(CommandLine all, List<String> arguments) {
    List<String> names = arguments.stream().filter(word -> !word.startsWith("-")).toList();
    Optional<CommandLine> named = names.isEmpty() ? Optional.empty() : find(all, names);
    if (named.isPresent()) {
      named.get().usage(all.getOut());
      RialtoMain.suggestCall(all.getErr(), names.get(0), arguments.toArray(String[]::new));
      return;
    }
    all.getOut().print(arguments.contains("--all") ? Overview.full(all) : Overview.brief(all));
    all.getOut().flush();
    if (!names.isEmpty()) {
      String name = String.join(" ", names);
      all.getErr().println("help: no entry for '" + name + "'; try ./rialto " + name + " --help");
    }
  }

  /** Finds no scripted subcommand, since its options are not known here. */
  private static Optional<CommandLine> find(CommandLine all, List<String> names) {
    Optional<CommandLine> found = Optional.of(all);
    for (String name : names) {
      found = found.map(parent -> parent.getSubcommands().get(name));
    }
    return found.filter(line -> !line.getCommandSpec().options().isEmpty());
  }

  /** Everything that the launcher accepts, whichever program runs it. */
  static CommandLine allSubcommands() {
    CommandLine all = RialtoMain.commandLine();
    RialtoMain.typedCalls().stream()
        .filter(call -> !Subcommands.coveredCalls().contains(call.name()))
        .forEach(all::addSubcommand);
    List.of(new NodeMain(), new Completion()).forEach(all::addSubcommand);
    QuoteProxyMain.commandLine().getSubcommands().values().forEach(all::addSubcommand);
    addScripted(
        all,
        "train",
        "Records an ahead-of-time cache that makes later starts faster. It takes several minutes,"
            + " and needs an idle host.");
    addScripted(
        all,
        "simulate",
        "Runs the deterministic simulation, in a checkout of the sources. ./rialto simulate --help"
            + " lists its options.");
    return all.setParameterExceptionHandler(all.getParameterExceptionHandler());
  }

  /** A subcommand that the launcher's scripts implement. */
  private static void addScripted(CommandLine all, String name, String description) {
    CommandSpec spec = CommandSpec.create().name(name);
    spec.usageMessage().description(description);
    all.addSubcommand(spec);
  }

  @Command(
      name = "completion",
      mixinStandardHelpOptions = true,
      description = {
        "Prints the completion script for bash and zsh.",
        "To use it in this shell: eval \"$(./rialto completion)\""
      })
  private static final class Completion implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      CommandLine all = spec.root().commandLine();
      // Its methods depend on the cluster, so the other listings have no row for it.
      addScripted(all, "call", "Runs a method of a custom state machine.");
      spec.commandLine().getOut().print(AutoComplete.bash("rialto", all));
      all.getCommandSpec().removeSubcommand("call");
      spec.commandLine().getOut().flush();
      return CommandLine.ExitCode.OK;
    }
  }
}
