package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.quotes.SpeedPolicy;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The programs that a cluster consists of, as a build or an installation leaves them below Rialto's
 * root, and the command lines that start them.
 */
public final class Programs {

  private static final String ELECTION_TIMEOUT = "--election-timeout-min";

  static final String LOOPBACK = "127.0.0.1";

  private final Path root;
  private final Path nodeJar;
  private final Path proxyJar;
  private final JavaRuntime java;

  Programs(Path root, Path nodeJar, Path proxyJar, JavaRuntime java) {
    this.root = root;
    this.nodeJar = nodeJar;
    this.proxyJar = proxyJar;
    this.java = java;
  }

  /** Finds the programs; the exception says which is not built. */
  public static Programs below(Path root) throws ClusterException {
    Installation installation = new Installation(root);
    return new Programs(
        root,
        installation.jar("raft-node"),
        installation.jar("quote-proxy"),
        JavaRuntime.chosen(root));
  }

  public Installation installation() {
    return new Installation(root);
  }

  /**
   * The command line of a verb of {@code ./rialto}.
   *
   * @throws ClusterException if that program is not built
   */
  public List<String> verb(List<String> words) throws ClusterException {
    List<String> command = java.companionCommand(installation().jar("rialto"));
    command.addAll(words);
    return command;
  }

  /** The command line of the console, without options; to be added to. */
  public List<String> console() throws ClusterException {
    return console(false);
  }

  /** The same, with the {@link NodeRuntime#prefersC1 preference} of the nodes beside it. */
  public List<String> console(boolean prefersC1) throws ClusterException {
    List<String> command = java.consoleCommand(installation().jar("console"), prefersC1);
    command.add("console");
    return command;
  }

  /** Whether the user has chosen other JIT compilers for the servers than C1 alone. */
  boolean haveChosenCompilers() {
    return java.namesOtherCompilers();
  }

  /**
   * A machine that comes with Rialto; throws {@link IllegalArgumentException} if it is not built.
   */
  public MachineJar machine(String name) {
    return MachineJar.load(root, name);
  }

  /** Whether nodes begin with what earlier ones learned under load ({@code ./rialto train}). */
  public boolean nodesAreTrained() {
    return !JavaRuntime.isTraining() && JavaRuntime.trained(nodeJar).isPresent();
  }

  public static String loopback(int port) {
    return LOOPBACK + ":" + port;
  }

  List<String> simulator(ClusterFile cluster, ProcessLedger ledger) throws ClusterException {
    List<String> command = java.serviceCommand(proxyJar);
    command.addAll(simulatorWords(cluster, ledger.seed(), ledger.delayScale()));
    Contest contest = new Contest(cluster);
    if (contest.exists()) {
      command.remove("--controllable");
      command.addAll(List.of("--contest-seed", contest.seedFile().toString()));
    } else if (PriceSettings.of(cluster).isMarket()) {
      Path seed = new MarketPrices(cluster).seedFile();
      command.addAll(List.of("--contest-seed", seed.toString(), "--no-contest"));
    }
    return command;
  }

  /** Verb and options. */
  public static List<String> simulatorWords(ClusterFile cluster, long seed, double delayScale) {
    List<String> words = new ArrayList<>(List.of("quote-simulator"));
    words.addAll(List.of("--listen", cluster.quoteSimulator().endpoint()));
    words.addAll(List.of("--seed", Long.toString(seed)));
    words.addAll(List.of("--delay-scale", Double.toString(delayScale)));
    words.add("--controllable");
    return words;
  }

  public List<String> proxy(ClusterFile cluster, SpeedPolicy policy, List<String> options) {
    List<String> command = java.serviceCommand(proxyJar);
    command.addAll(proxyWords(cluster, policy));
    command.addAll(options);
    return command;
  }

  /** Verb and options. */
  public static List<String> proxyWords(ClusterFile cluster, SpeedPolicy policy) {
    List<String> words = new ArrayList<>(List.of("quote-proxy"));
    words.addAll(List.of("--listen", cluster.quoteProxy().endpoint()));
    if (cluster.quoteSimulator() != null) {
      words.addAll(List.of("--source", cluster.quoteSimulator().endpoint()));
    }
    words.addAll(List.of("--data", cluster.quoteProxy().data()));
    words.addAll(List.of("--policy", policy.name().toLowerCase(Locale.ROOT)));
    words.addAll(tls(cluster));
    return words;
  }

  /** Exits with 0 if a proxy could start with these options; it writes nothing. */
  List<String> proxyCheck(List<String> options) {
    List<String> command = java.companionCommand(proxyJar);
    command.addAll(List.of("quote-proxy", "--check", "--data", root.toString()));
    command.addAll(options);
    return command;
  }

  /** Options that only this member's command line has. */
  static String ownOptions(ClusterFile cluster, String member) {
    return switch (member) {
      case ProcessCluster.QUOTE_PROXY -> "--listen " + cluster.quoteProxy().endpoint() + " ";
      case ProcessCluster.QUOTE_SIMULATOR ->
          "--listen " + cluster.quoteSimulator().endpoint() + " ";
      default -> "--data " + cluster.node(member).data() + " ";
    };
  }

  /** The file in which the proxy publishes its keys. */
  public static Path quoteKeys(ClusterFile cluster) {
    return Path.of(cluster.quoteProxy().data()).resolve("quote-keys.txt");
  }

  List<String> node(
      ClusterFile cluster,
      ClusterFile.Node node,
      NodeRuntime runtime,
      boolean bootstrap,
      Site site) {
    List<String> command = new ArrayList<>(java.nodeCommand(runtime, nodeJar));
    command.addAll(nodeWords(cluster, node, runtime, bootstrap, site::raftEndpoint));
    return command;
  }

  /** A node that replicates with a node's settings and does nothing with what it replicates. */
  public List<String> noopNode(NodeRuntime runtime, String id, Path data, String members) {
    List<String> command = java.nodeCommand(runtime, nodeJar);
    command.set(command.indexOf("-jar"), "-cp");
    command.add("io.rialto.node.raft.noop.NoopNode");
    command.addAll(List.of(id, data.toString(), members));
    return command;
  }

  /** What keeps such nodes busy; the arguments are its own. */
  public List<String> noopLoad(NodeRuntime runtime, List<String> arguments) {
    List<String> command = java.nodeCommand(runtime, nodeJar, "io.rialto.node.raft.noop.NoopLoad");
    command.addAll(arguments);
    return command;
  }

  /** What makes data directories for a new life of a cluster; the arguments are its own. */
  public List<String> recovery(List<String> arguments) throws ClusterException {
    return offline("io.rialto.node.recovery.RecoverMain", arguments);
  }

  /** What shows a stopped node's data or a backup; the arguments are its own. */
  public List<String> inspection(List<String> arguments) throws ClusterException {
    return offline("io.rialto.node.inspect.InspectMain", arguments);
  }

  /** It replays the log as a node does, so it may need a node's heap. */
  private List<String> offline(String mainClass, List<String> arguments) throws ClusterException {
    List<String> command = java.nodeCommand(NodeRuntime.lasting(), nodeJar, mainClass);
    // The node's jar comes first, or its class data archive would not fit.
    command.set(
        command.indexOf("-cp") + 1,
        nodeJar + File.pathSeparator + installation().jar("node-tools"));
    command.add(command.indexOf("-cp"), "--enable-native-access=ALL-UNNAMED");
    JavaRuntime.addVerbOptions(command);
    command.addAll(arguments);
    return command;
  }

  /** What takes backups and restores them; the arguments are its own. */
  public List<String> backup(List<String> arguments) throws ClusterException {
    return offline("io.rialto.node.backup.BackupMain", arguments);
  }

  /**
   * Verb and options.
   *
   * @param engines where one node looks for another's engine
   */
  public static List<String> nodeWords(
      ClusterFile cluster,
      ClusterFile.Node node,
      NodeRuntime runtime,
      boolean bootstrap,
      BiFunction<String, ClusterFile.Node, String> engines) {
    List<String> words = new ArrayList<>(List.of("node"));
    words.addAll(List.of("--id", node.id(), "--data", node.data()));
    words.addAll(List.of("--cluster-id", cluster.clusterId(), "--members"));
    words.add(members(cluster, node.id(), engines));
    if (cluster.machine() == null) {
      words.addAll(List.of("--quote-proxy", cluster.quoteProxy().endpoint()));
      words.addAll(List.of("--quote-keys", quoteKeys(cluster).toString()));
    }
    if (runtime.shortRun() && !runtime.options().contains(ELECTION_TIMEOUT)) {
      words.addAll(
          List.of(ELECTION_TIMEOUT, Long.toString(ClusterLimits.ELECTION_TIMEOUT_MIN.toMillis())));
    }
    words.addAll(tls(cluster));
    words.addAll(machine(cluster));
    words.addAll(runtime.options());
    if (bootstrap) {
      words.add("--bootstrap");
    }
    return words;
  }

  /**
   * A voter's first start, which makes it a member of a running cluster, and every start of a read
   * replica.
   */
  List<String> newcomer(ClusterFile cluster, ClusterFile.Node node, NodeRuntime runtime) {
    List<String> command = new ArrayList<>(java.nodeCommand(runtime, nodeJar));
    command.addAll(List.of("node", "--id", node.id(), "--data", node.data()));
    // A read replica that may have moved gets --move-to instead.
    if (!StoredMoves.areKeptBy(node)) {
      command.addAll(List.of("--address", node.raftEndpoint() + "/" + node.endpoint()));
    }
    command.addAll(List.of("--join", String.join(",", cluster.withoutNode(node.id()).endpoints())));
    if (node.readReplica()) {
      command.add("--read-replica");
    }
    command.addAll(tls(cluster));
    command.addAll(machine(cluster));
    command.addAll(runtime.options());
    return command;
  }

  private static List<String> tls(ClusterFile cluster) {
    return cluster.tls() == null ? List.of() : List.of("--tls", cluster.tls());
  }

  private static List<String> machine(ClusterFile cluster) {
    return cluster.machine() == null ? List.of() : List.of("--machine", cluster.machine());
  }

  private static String members(
      ClusterFile cluster, String reader, BiFunction<String, ClusterFile.Node, String> engines) {
    return cluster.voters().stream()
        .map(node -> node.id() + "=" + engines.apply(reader, node) + "/" + node.endpoint())
        .collect(Collectors.joining(","));
  }
}
