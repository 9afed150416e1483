package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.certificates.Renewal;
import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.Contest;
import io.rialto.admin.cluster.Folders;
import io.rialto.admin.cluster.FullDisk;
import io.rialto.admin.cluster.HealthPorts;
import io.rialto.admin.cluster.MajorityLoss;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.Relocation;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.admin.helper.Companions;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.CurrentCluster;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.KnownClusters;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.PasswordOptions;
import io.rialto.client.cli.Reason;
import io.rialto.files.DurableFiles;
import io.rialto.proto.quotes.SpeedPolicy;
import io.rialto.proto.shape.SymbolRules;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code cluster up}. */
@Command(
    name = "up",
    sortOptions = false,
    description = {
      "Starts a local cluster in the background. Starts a quote simulator, a quote"
          + " proxy and the nodes, makes them the current cluster, and returns when a leader"
          + " responds. With a custom state machine it starts no simulator and no proxy, and"
          + " ignores their options.",
      "A stopped cluster is restarted with its data, even if its cluster.json is missing. A moved directory keeps its settings, and a copy becomes a separate cluster."
    },
    exitCodeList = {
      "0:a leader responds",
      "1:the cluster is already running, or it failed to start and its processes were" + " stopped",
      "2:invalid options"
    },
    footer =
        """

        If the start fails or is interrupted, it stops what it has started, and you can repeat \
        it. After SIGKILL, those processes run until cluster down. It exits with 1 while a voter \
        runs, or while another start works on the directory. Other leftover processes are \
        restarted. Without --cluster or --data it always starts the default directory. You can \
        delete a directory once its cluster is down. On a small host, a new cluster uses only the \
        C1 compiler, which starts sooner but is slower under sustained full load.

        It renews the node and console certificates in tls/ if Rialto issued them and they have \
        less than 30 days left. It refuses to start if the CA has expired, or if an expired node \
        certificate cannot be renewed.

        Moving and copying: Stop the cluster first, and start the directory with --cluster NEW. \
        Add --data if its data is elsewhere and has moved too; a copy always needs data of its \
        own, and cluster.json. The original is looked for at its old path, and where this \
        installation last started it. If it is found, NEW is a copy. If not, NEW takes its place, \
        with a warning, unless you pass --copied. So to move a cluster and keep the old directory \
        for safety, rename the old one first. To return to a saved copy, start it once beside the \
        original, stop it, and put it in the original's place. It remains a copy, without the \
        later commands.

        A moved cluster keeps everything. Its archive stays at the old path until you run archive \
        set. A copy keeps the accounts, users, TLS, contest, prices and jar, but is a new cluster \
        incarnation, with a new id and new ports. It drops logins, API keys, invitations, read \
        replicas, --public-url and --listen. It runs all voters on this host, needs a new backup \
        folder, and only reads the archive. It still reads a jar or key files outside the \
        directory. Its first start replays the log, and warns if it lacks an intact majority of \
        the voters. The copied files go to copied-from-ID/, which you can delete unless it is \
        your backup. A copy is refused if it shares the original's data, or if its data, logs or \
        certificates are links.

        Where a wrong guess could do harm, nothing starts until you pass --moved or --copied. \
        That is so if either directory lacks its data, or if the original's processes or node \
        directories remain without its cluster.json. It is also so if the original is not found, \
        and could share an archive, members on other hosts or linked files. If the message says \
        that the cluster has since run elsewhere, this directory is out of date: with --moved, \
        the commands that were acknowledged there are lost.

        Some copies are not recognized. They start as the cluster itself, with its id, its backup \
        folder and possibly its archive or its separate data, so never run one beside its \
        original. One is a copy whose original is out of sight. Another is a copy at the \
        original's path, on any host, unless this installation has since started the original \
        elsewhere; rename it, and pass --copied. The third is node data without cluster.json, \
        unless this installation has started or stopped the original.

        Until its first start, other subcommands refuse a moved or copied directory, except that \
        cluster status and cluster down accept a moved one. A running cluster stays usable if you \
        rename its directory or mount it into a container. A folder that holds only a copy of \
        cluster.json addresses the original.

        If cluster.json is lost, pass --data with the directory that contains the nodes' \
        directories. The cluster starts on new ports, and with TLS if tls/ is there. This is \
        refused if a member's data is missing or in use. After a crash, the message names the \
        RUNNING files to delete first. Losing processes.json only resets the simulator's delays, \
        and gives the nodes both JIT compilers.\
        """)
@IgnoresClusterVariables
final class ClusterUpVerb extends ClusterSubcommand {

  private static final int NODES = 3;

  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Store the data of all nodes under DIR. The cluster's other files also go there"
              + " unless --cluster is given.")
  private Path data;

  @Option(
      names = "--cluster",
      paramLabel = "DIR",
      description =
          "The cluster directory (default: the --data directory if given, otherwise"
              + " .rialto/cluster, or .rialto/cluster-NAME with --machine).")
  private Path directory;

  @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (default: 3).")
  private Integer nodes;

  @Option(
      names = "--delay-scale",
      paramLabel = "X",
      description =
          "Multiply the quote simulator's delays by X: 1 matches the real quote server, 0"
              + " disables delays (default: 1, or 0 with --contest or --prices market).")
  private Double delayScale;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "Seed of the quote simulator's prices and delays (default: a random one, which"
              + " persists across restarts). Not with"
              + " --contest or --prices market.")
  private Long seed;

  @Option(
      names = "--policy",
      paramLabel = "POLICY",
      converter = QuotePolicy.class,
      description = {
        "Quote proxy policy, which trades upstream requests for latency: thrifty, hedged"
            + " or eager",
        "(default: thrifty)."
      })
  private SpeedPolicy policy;

  @Option(
      names = "--symbols",
      paramLabel = "RULES",
      converter = SymbolRulesName.class,
      description =
          "The stock symbols of a new cluster: exchange (tickers such as BRK.B; the default) or"
              + " course (1 to 3 letters).")
  private SymbolRules symbols;

  @Mixin private PriceChoice prices;

  @Option(
      names = "--secure",
      description =
          "Create the cluster with TLS and authentication enabled, and print where the"
              + " initial password is stored.")
  private boolean secure;

  @Mixin private ContestChoice contest;

  @Mixin private ListenChoice listen;

  @Mixin private MachineChoice machine;

  @Option(
      names = "--accept-incompatible",
      paramLabel = "DIGEST",
      converter = JarDigestText.class,
      description =
          "Let the jar with this SHA-256 take over at a halting entry although its schema is"
              + " incompatible with the one in force.")
  private String acceptedDigest;

  @Mixin private RelocationChoice relocation;

  @Option(
      names = "--recover-access",
      paramLabel = "FILE",
      description =
          "Recover from a lockout: make root an administrator whose password is the first"
              + " line of FILE. That user is created or enabled if necessary. Log in, then restart"
              + " the cluster without this option.")
  private Path recoverAccess;

  @Option(
      names = "--bootstrap",
      paramLabel = "NODE",
      description =
          "Allow this node (such as n2) to start with an empty data directory, because its"
              + " disk was replaced while the cluster was down. The node catches up from the"
              + " others.")
  private String emptied;

  @Option(
      names = "--no-console",
      description = "Do not start the web console or its helper process.")
  private boolean withoutConsole;

  @Option(
      names = "--health",
      description =
          "Serve /live, /ready and /metrics from each process on a free port, and print the"
              + " addresses. The setting persists across restarts.")
  private boolean withHealth;

  @Option(names = "--json", description = "Print the cluster's status as one JSON object.")
  private boolean json;

  private ConsoleStart console;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter error = spec.commandLine().getErr();
    try {
      Programs programs = Programs.below(Checkout.root());
      boolean hasSeedOrMachine = seed != null || machine.path().isPresent();
      contest.check(hasSeedOrMachine);
      prices.checkIfComplete(programs, contest.isAsked(), seed != null);
      Optional<Relocation.Kind> stated = relocation.stated();
      listen.choose(place(), contest.namesPublicUrl());
      checkBeforeWriting();
      Closeable lock = StartLock.take(Checkout.state(Checkout.root()), place());
      try (lock) {
        Consumer<String> progress = line -> ClusterChoice.say(error, line);
        Optional<Relocation> relocated = Relocation.of(place(), namedData());
        if (relocated.isPresent()) {
          relocated.get().adopt(stated, programs, progress);
          // A copy has dropped what the original remembers.
          listen.choose(place(), contest.namesPublicUrl());
        } else if (Files.exists(place().resolve(ClusterFile.NAME))) {
          relocation.refuseCopiedInPlace(place());
        }
        PriceChoice.Simulator simulator =
            new PriceChoice.Simulator(
                seed != null, delayScale != null, !Files.exists(place().resolve(ClusterFile.NAME)));
        ProcessCluster cluster = lay(programs, progress);
        KnownClusters.remember(cluster.directory());
        contest.begin(cluster, hasSeedOrMachine);
        listen.begin(cluster);
        if (cluster.needsPrices() && machine.path().isEmpty()) {
          prices.applyTo(cluster, programs, simulator, progress);
        }
        prepare(new HealthPorts(cluster.directory()));
        cluster.setNodeOptions(nodeOptions());
        if (emptied != null) {
          cluster.allowEmpty(emptied);
        }
        console = new ConsoleStart(cluster.directory(), !withoutConsole, error);
        startWithMachine(cluster);
        Optional<Path> password =
            Optional.ofNullable(recoverAccess)
                .or(() -> Optional.of(password(cluster)).filter(Files::exists));
        MajorityLoss.ofSize(cluster.nodes().size()).ifPresent(progress);
        new StartSummary(spec.commandLine(), json, symbols, console, contest)
            .print(cluster, password);
        if (directory == null && data == null) {
          ContestChoice.nameStopped(progress);
        }
      }
      return ExitCodes.DONE;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      String reason = Reason.of(e);
      error.println("cluster up: " + reason);
      Path state = Checkout.state(Checkout.root());
      FullDisk.among(Stream.of(directory, data, state).filter(Objects::nonNull).map(Path::toFile))
          .filter(sentence -> !reason.contains(" is full"))
          .ifPresent(error::println);
      return ExitCodes.FAILED;
    }
  }

  /** Nodes use --symbols only for the first entry of an empty log. */
  private List<String> nodeOptions() {
    List<String> options = new ArrayList<>();
    options.add("--symbols=" + (symbols == null ? SymbolRules.EXCHANGE : symbols).word());
    if (acceptedDigest != null) {
      options.add("--accept-incompatible=" + acceptedDigest);
    }
    if (recoverAccess != null) {
      options.add("--recover-access=" + recoverAccess.toAbsolutePath());
    }
    return options;
  }

  private void checkBeforeWriting() throws ClusterException {
    Path place = place();
    Folders.requireWritable(Checkout.state(Checkout.root()));
    Folders.requireWritable(place);
    if (data != null) {
      Folders.requireWritable(data.toAbsolutePath().normalize());
    }
    if (!Files.exists(place)) {
      // A plan refuses invalid options.
      plan(place, NODES, contest.isAsked());
    }
  }

  private ProcessCluster lay(Programs programs, Consumer<String> progress) throws IOException {
    Path place = place();
    Path kept = namedData().orElse(place);
    Optional<StoredCluster> orphaned = StoredCluster.orphaned(kept, place);
    if (orphaned.isPresent()) {
      return layAround(orphaned.get(), place, programs, progress);
    }
    if (!Files.exists(place.resolve(ClusterFile.NAME))) {
      ClusterPlan plan = plan(place, NODES, contest.isAsked()).preferringC1();
      return ProcessCluster.create(plan, programs, progress);
    }
    ProcessCluster cluster = ProcessCluster.open(place, programs, progress);
    Leftovers.refuseIfUp(cluster);

    refuseIfOther(cluster.file());
    if (cluster.file().tls() != null) {
      Renewal.renewIfDue(Path.of(cluster.file().tls()), Instant.now(), progress);
    }
    Leftovers.stop(cluster, progress);
    cluster.setQuotes(
        Optional.ofNullable(delayScale), Optional.ofNullable(seed), Optional.ofNullable(policy));
    progress.accept("starting the cluster in " + place + " again, on its data");
    return cluster;
  }

  private ProcessCluster layAround(
      StoredCluster stored, Path place, Programs programs, Consumer<String> progress)
      throws IOException {
    refuseIfOther(stored.nodes().size());
    if (relocation.stated().equals(Optional.of(Relocation.Kind.COPIED))) {
      throw new ClusterException(
          "--copied needs the original's cluster.json: copy it into " + place);
    }
    ClusterPlan plan =
        plan(place, stored.nodes().size(), stored.hadTls(place)).withMachine(stored.machine(place));
    ProcessCluster cluster = ProcessCluster.create(plan, stored, programs, progress);
    progress.accept(
        "starting the cluster "
            + stored.clusterId()
            + " again, whose data is in "
            + stored.data()
            + ", on other ports");
    return cluster;
  }

  private void prepare(HealthPorts ports) throws IOException {
    if (withHealth) {
      ports.open();
    }
    if (withoutConsole) {
      ports.forget(Companions.CONSOLE);
    }
  }

  private Optional<Path> namedData() {
    return Optional.ofNullable(data).map(named -> named.toAbsolutePath().normalize());
  }

  private Path place() {
    if (directory != null) {
      return directory.toAbsolutePath().normalize();
    }
    return data != null
        ? data.toAbsolutePath().normalize()
        : Checkout.state(Checkout.root())
            .resolve("cluster" + machine.jar().map(jar -> "-" + jar.contract().name()).orElse(""));
  }

  private ClusterPlan plan(Path place, int usualNodes, boolean needsTls) {
    double usualDelayScale = contest.isAsked() ? 0 : 1;
    return new ClusterPlan(
            place,
            data == null ? place : data,
            nodes == null ? usualNodes : nodes,
            delayScale == null ? usualDelayScale : delayScale,
            seed == null ? new SecureRandom().nextLong(Long.MAX_VALUE) : seed,
            false)
        .withQuotePolicy(policy == null ? SpeedPolicy.THRIFTY : policy)
        .withTls(secure || needsTls);
  }

  private void refuseIfOther(ClusterFile existing) throws ClusterException {
    refuseIfOther(existing.voters().size());
    contest.refuseIfOther(existing);
    if (secure && existing.tls() == null) {
      throw new ClusterException(
          "that cluster does not use TLS: --secure needs a new cluster, so give another --cluster");
    }
    if (data != null
        && !ClusterDirectory.isSame(
            data.toAbsolutePath().normalize(), Path.of(existing.dataDirectory()))) {
      throw new ClusterException("the cluster there has its data in " + existing.dataDirectory());
    }
  }

  private void refuseIfOther(int existingNodes) throws ClusterException {
    if (nodes != null && nodes != existingNodes) {
      throw new ClusterException("the cluster there has " + existingNodes + " nodes, not " + nodes);
    }
  }

  /**
   * Only the nodes know whose their data is: a jar with which they do not start is forgotten again.
   */
  private void startWithMachine(ProcessCluster cluster) throws IOException, InterruptedException {
    String before = cluster.file().machine();
    cluster.setMachine(machine.path().map(Path::toString).orElse(before));
    try {
      start(cluster);
    } catch (IOException e) {
      cluster.setMachine(before);
      throw e;
    }
  }

  /** Starts it whole or not at all, also if this process is told to end meanwhile. */
  private void start(ProcessCluster cluster) throws IOException, InterruptedException {
    AtomicBoolean settled = new AtomicBoolean();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> stopUnless(settled, cluster), "undo-cluster-up"));
    try {
      // With authentication or a public URL, the console must find them set up.
      boolean isPlain =
          cluster.file().tls() == null && !contest.hasPublicUrl(cluster) && !listen.isUsed();
      prices.start(
          cluster,
          isPlain ? console::launch : () -> {},
          line -> ClusterChoice.say(spec.commandLine().getErr(), line));
      setUpAccess(cluster);
      // Nobody would find it if this failed.
      CurrentCluster.become(Checkout.root(), cluster.directory());
      settled.set(true);
    } catch (IOException e) {
      // Only the shutdown hook can have settled it, and the failure is of its making.
      throw settled.get() ? new ClusterException("interrupted; its processes are stopped", e) : e;
    } finally {
      if (settled.compareAndSet(false, true)) {
        console.cancel();
        cluster.stop();
      }
    }
  }

  private void setUpAccess(ProcessCluster cluster) throws IOException {
    Contest stored = new Contest(cluster.file());
    if ((secure || stored.isUnfinished()) && !ClusterAccess.isClosed(cluster.file())) {
      close(cluster);
    }
    contest.publish(cluster);
    listen.publish(cluster, line -> ClusterChoice.say(spec.commandLine().getErr(), line));
    if (stored.isUnfinished()) {
      contest.finish(
          stored,
          PasswordOptions.in(password(cluster)).strip(),
          json,
          line -> ClusterChoice.say(spec.commandLine().getErr(), line));
    }
  }

  private static Path password(ProcessCluster cluster) {
    return cluster.directory().resolve("root-password");
  }

  /** The password is in its file before it counts: nobody is locked out by an end in between. */
  private static void close(ProcessCluster cluster) throws IOException {
    Path file = password(cluster);
    if (!Files.exists(file)) {
      DurableFiles.writePrivate(file, UUID.randomUUID() + "\n");
    }
    ClusterAccess.close(cluster.file(), PasswordOptions.in(file).strip());
  }

  private void stopUnless(AtomicBoolean settled, ProcessCluster cluster) {
    if (settled.compareAndSet(false, true)) {
      try {
        cluster.stopByForce();
      } catch (ClusterException e) {
        System.err.println("cluster up: " + e.getMessage());
      }
      console.cancel();
    }
  }
}
