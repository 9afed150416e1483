package io.rialto.client.cli;

import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.calls.CallsProto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The verbs of a machine that is plugged in: one for each method of its contract, and for each tool
 * in its jar.
 */
public final class MachineVerbs {
  private MachineVerbs() {}

  /**
   * The machine of the cluster that a command line means, which has to be known before that can be
   * parsed.
   *
   * @return empty for trading, and if there is no such cluster: the verb will say so
   * @throws IllegalArgumentException if its jar cannot be loaded
   */
  public static Optional<MachineJar> meant(List<String> words) {
    return value("--machine", words).or(() -> ofCluster(words)).map(MachineJar::load);
  }

  private static Optional<String> ofCluster(List<String> words) {
    if (value("--endpoints", words).isPresent()) {
      return Optional.empty();
    }
    try {
      Optional<String> directory = value("--cluster", words);
      // The subcommands of a copy must exist, to say that it has not been started.
      ClusterDirectory cluster =
          ClusterDirectory.read(
              directory.isPresent()
                  ? Path.of(directory.get())
                  : CurrentCluster.directory(Checkout.root()));
      return Optional.ofNullable(cluster.withPaths(cluster::here).machine());
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  private static Optional<String> value(String option, List<String> words) {
    int place = words.indexOf(option);
    return place >= 0
        ? words.stream().skip(place + 1L).findFirst()
        : words.stream()
            .filter(word -> word.startsWith(option + "="))
            .map(word -> word.substring(option.length() + 1))
            .findFirst();
  }

  /** Fresh picocli command specifications of its methods. */
  public static List<CommandSpec> of(MachineJar machine) {
    return ofContract(machine.contract());
  }

  /** The same of the schema in force. */
  public static List<CommandSpec> of(MeantSchema meant) {
    List<CommandSpec> verbs = ofContract(meant.schema().contract());
    if (!meant.isConfirmed()) {
      verbs.forEach(verb -> ((MachineVerb) verb.userObject()).confirmFirst(meant));
    }
    return verbs;
  }

  /** The same of any contract. */
  public static List<CommandSpec> ofContract(Contract contract) {
    return contract.methods().stream().map(method -> MachineVerb.spec(method, contract)).toList();
  }

  /** Trading's typed calls, which clients treat as they do a custom state machine's methods. */
  public static Contract tradingCalls() {
    return Contract.of("trading", CallsProto.getDescriptor().findServiceByName("TradingCalls"));
  }

  /** Whether a contract is another than trading's. */
  public static boolean isCustom(Contract contract) {
    return !contract.name().equals("trading");
  }

  /**
   * Each verb as it must be typed, with what it takes, such as {@code restock ITEM COPIES} or
   * {@code call watch PREFIX}.
   */
  public static List<String> synopses(MachineJar machine) {
    return synopses(machine.contract(), machine.tools());
  }

  /** The same for a schema and tools that need not be of one jar. */
  public static List<String> synopses(Contract contract, List<ToolProvider> ownTools) {
    Stream<String> methods =
        ofContract(contract).stream()
            .map(
                verb -> typed(verb.name()) + ((MachineVerb) verb.userObject()).fields().synopsis());
    Stream<String> tools = ownTools.stream().map(tool -> typed(tool.name()));
    return Stream.concat(methods, tools).toList();
  }

  private static String typed(String verb) {
    return Subcommands.isReserved(verb) ? "call " + verb : verb;
  }
}
