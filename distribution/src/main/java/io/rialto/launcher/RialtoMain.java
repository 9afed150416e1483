package io.rialto.launcher;

import io.rialto.admin.backup.BackupVerb;
import io.rialto.admin.backup.RestoreVerb;
import io.rialto.admin.certificates.CertsVerb;
import io.rialto.admin.cluster.cli.ClusterVerb;
import io.rialto.admin.cluster.cli.InspectVerb;
import io.rialto.chaos.bench.cli.BenchVerb;
import io.rialto.chaos.bench.cli.CapacityVerb;
import io.rialto.chaos.bench.cli.ExperimentsVerb;
import io.rialto.chaos.check.CheckVerb;
import io.rialto.chaos.demo.DemoVerb;
import io.rialto.chaos.prove.ProveVerb;
import io.rialto.chaos.run.cli.ChaosVerb;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterVariables;
import io.rialto.client.cli.JarSchema;
import io.rialto.client.cli.MachineVerbs;
import io.rialto.client.cli.MeantSchema;
import io.rialto.client.cli.OptionFiles;
import io.rialto.client.cli.ReadingSubcommands;
import io.rialto.client.cli.ShortUsageErrors;
import io.rialto.client.cli.Subcommands;
import io.rialto.client.cli.TradingCommands;
import io.rialto.client.console.ConsoleVerb;
import io.rialto.files.StandardOutput;
import io.rialto.logging.Logging;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.metrics.Build;
import io.rialto.subprocess.ParentWatch;
import io.rialto.workloads.cli.WorkloadVerbs;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The program behind {@code ./rialto}: puts all verbs together and runs one. */
@Command(
    name = "rialto",
    mixinStandardHelpOptions = true,
    description =
        "A replicated trading service: cluster management, trading commands, workloads"
            + " and verification.")
public final class RialtoMain implements Runnable {

  @Spec private CommandSpec spec;

  private record Ending(int exitCode, boolean onlyReads) {}

  private RialtoMain() {}

  public static void main(String[] arguments) {
    StandardOutput output = StandardOutput.watch();
    Logging.startForSubcommand();
    ParentWatch.start();
    Ending ending = dispatch(commandLineFor(arguments), arguments);
    System.exit(output.exitCode(ending.exitCode(), ending.onlyReads()));
  }

  /**
   * Runs a verb of the whole command line, or of the machine that takes trading's place in the
   * cluster that is meant.
   */
  static int execute(CommandLine whole, String... arguments) {
    return dispatch(whole, arguments).exitCode();
  }

  private static Ending dispatch(CommandLine whole, String... arguments) {
    String verb = arguments.length == 0 ? "-" : arguments[0];
    boolean isCall = verb.equals("call") && arguments.length > 1;
    boolean isOurs =
        verb.startsWith("-")
            || (whole.getSubcommands().containsKey(verb) && !TradingCommands.isOfTrading(verb));
    try {
      String[] words = Arrays.copyOfRange(arguments, isCall ? 1 : 0, arguments.length);
      Optional<MachineJar> file =
          isOurs ? machineThatHas(verb, arguments) : machineMeant(arguments);
      List<ToolProvider> tools = file.map(MachineJar::tools).orElse(List.of());
      Optional<ToolProvider> tool = toolOf(file, words);
      if (tool.isPresent()) {
        String[] rest = Arrays.copyOfRange(words, 1, words.length);
        return new Ending(tool.get().run(whole.getOut(), whole.getErr(), rest), false);
      }
      Optional<MeantSchema> schema =
          file.isPresent() || (!isOurs && mayBeCustom(whole, verb))
              ? MeantSchema.of(List.of(words), variables(), file.map(JarSchema::of))
              : Optional.empty();
      if (schema.isPresent()) {
        return executeOf(schema.get(), tools, whole, words);
      }
      if (verb.equals("call")) {
        throw new IllegalArgumentException(
            "./rialto call NAME runs a method of a custom state machine, but none is known here:"
                + " give its --cluster DIR, or --endpoints of a node that answers");
      }
      Ending ending = parseAndRun(isOurs ? whole : orTypedCall(whole, verb), arguments);
      if (ending.exitCode() != 0
          || Stream.of("--help", "-h").anyMatch(List.of(arguments)::contains)) {
        suggestCall(whole.getErr(), verb, arguments);
      }
      return ending;
    } catch (IllegalArgumentException e) {
      whole.getErr().println(verb + ": " + e.getMessage());
      return new Ending(CommandLine.ExitCode.USAGE, true);
    }
  }

  /** Says so if Rialto's subcommand hides a method or tool of the state machine that is meant. */
  static void suggestCall(PrintWriter error, String verb, String... arguments) {
    if (!Subcommands.isReserved(verb)) {
      return;
    }
    Optional<MachineJar> machine;
    try {
      machine = machineMeant(arguments).filter(meant -> has(meant, verb));
    } catch (IllegalArgumentException unloadable) {
      // Rialto's subcommand needs no jar, and has its own result.
      return;
    }
    if (machine.isPresent()) {
      error.println(
          verb
              + " is Rialto's own subcommand; for that of the state machine "
              + machine.get().contract().name()
              + ", use ./rialto call "
              + verb);
      error.flush();
    }
  }

  private static Ending parseAndRun(CommandLine line, String... arguments) {
    int exitCode = variables().applyTo(line).execute(OptionFiles.resolve(line, arguments));
    return new Ending(exitCode, ReadingSubcommands.hasRun(line));
  }

  private static ClusterVariables variables() {
    return new ClusterVariables(System.getenv(), Checkout.root());
  }

  private static Optional<MachineJar> machineMeant(String... arguments) {
    List<String> words = List.of(arguments);
    // A local cluster's state machine says nothing about the cluster that a variable names.
    boolean isElsewhere =
        variables().chooseFor(words)
            && words.stream().noneMatch(word -> word.startsWith("--machine"));
    String verb = words.get(words.get(0).equals("call") && words.size() > 1 ? 1 : 0);
    return MachineVerbs.meant(words).filter(machine -> !isElsewhere || has(machine, verb));
  }

  /** They are looked up last, so that none hides a custom state machine's method. */
  private static CommandLine orTypedCall(CommandLine whole, String verb) {
    if (whole.getSubcommands().containsKey(verb)) {
      return whole;
    }
    CommandLine calls = commandLineOf(typedCalls());
    return calls.getSubcommands().containsKey(verb)
        ? calls.setOut(whole.getOut()).setErr(whole.getErr())
        : whole;
  }

  static List<CommandSpec> typedCalls() {
    return MachineVerbs.ofContract(MachineVerbs.tradingCalls()).stream()
        .filter(call -> Subcommands.isDerivedFrom(call.name()))
        .toList();
  }

  private static Optional<MachineJar> machineThatHas(String verb, String... arguments) {
    if (!Subcommands.yields(verb)) {
      return Optional.empty();
    }
    return machineMeant(arguments).filter(machine -> has(machine, verb));
  }

  private static boolean has(MachineJar machine, String verb) {
    return hasMethod(machine, verb)
        || machine.tools().stream().anyMatch(tool -> tool.name().equals(verb));
  }

  private static boolean hasMethod(MachineJar machine, String verb) {
    return MachineVerbs.of(machine).stream().anyMatch(method -> method.name().equals(verb));
  }

  /** A method goes before a tool of the same name. */
  private static Optional<ToolProvider> toolOf(Optional<MachineJar> file, String... words) {
    return file.stream()
        .flatMap(jar -> jar.tools().stream())
        .filter(tool -> tool.name().equals(words[0]))
        .filter(tool -> !hasMethod(file.orElseThrow(), tool.name()))
        .findFirst();
  }

  /** Without a jar, the nodes are asked only for names that trading does not have. */
  private static boolean mayBeCustom(CommandLine whole, String verb) {
    return verb.equals("call")
        || (!whole.getSubcommands().containsKey(verb)
            && typedCalls().stream().noneMatch(call -> call.name().equals(verb)));
  }

  private static Ending executeOf(
      MeantSchema meant, List<ToolProvider> tools, CommandLine whole, String... arguments) {
    CommandLine line =
        commandLineOf(MachineVerbs.of(meant)).setOut(whole.getOut()).setErr(whole.getErr());
    if (line.getSubcommands().containsKey(arguments[0])) {
      if (Subcommands.isReserved(arguments[0])) {
        // Its help and usage errors show the way that reaches it.
        line.setCommandName(line.getCommandName() + " call");
      }
      return parseAndRun(line, arguments);
    }
    Contract contract = meant.schema().contract();
    throw new IllegalArgumentException(
        "the cluster's state machine is "
            + contract.name()
            + ", whose subcommands are "
            + String.join(", ", MachineVerbs.synopses(contract, tools)));
  }

  /** To read the options of all verbs takes a good part of a start. */
  static CommandLine commandLineFor(String... arguments) {
    String name = arguments.length == 0 ? "" : arguments[0];
    if (name.equals("cluster") && arguments.length > 1) {
      return commandLineOf(List.of(ClusterVerb.withOnly(arguments[1])));
    }
    List<Object> named = TradingCommands.named(name::equals);
    if (named.isEmpty()) {
      named =
          ownVerbs().stream()
              .filter(verb -> verb.getClass().getAnnotation(Command.class).name().equals(name))
              .toList();
    }
    return named.isEmpty() ? commandLine() : commandLineOf(named);
  }

  private static List<Object> ownVerbs() {
    return List.of(
        new DemoVerb(),
        new ProveVerb(),
        new ClusterVerb(),
        new CertsVerb(),
        new BackupVerb(),
        new RestoreVerb(),
        new InspectVerb(),
        new ConsoleVerb(),
        new BenchVerb(),
        new ExperimentsVerb(),
        new CapacityVerb(),
        new ChaosVerb(),
        new CheckVerb());
  }

  /** The whole command line; every verb a subcommand. */
  static CommandLine commandLine() {
    List<Object> verbs = new ArrayList<>(ownVerbs());
    verbs.addAll(WorkloadVerbs.commands());
    verbs.addAll(TradingCommands.all());
    return commandLineOf(verbs);
  }

  private static CommandLine commandLineOf(List<?> verbs) {
    CommandLine line = new CommandLine(new RialtoMain());
    for (Object verb : verbs) {
      CommandLine own = verb instanceof CommandLine built ? built : new CommandLine(verb);
      line.addSubcommand(own.getCommandName(), own);
    }
    sayVersion(line, Build.of(RialtoMain.class).line());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setParameterExceptionHandler(new ShortUsageErrors());
    return line;
  }

  /** {@code --version} of every verb: the jar's, or none that is known when run from classes. */
  private static void sayVersion(CommandLine line, String version) {
    line.getCommandSpec().version(version);
    line.getSubcommands().values().forEach(subcommand -> sayVersion(subcommand, version));
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "missing subcommand; ./rialto --help lists the subcommands");
  }
}
