package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.Reason;
import io.rialto.files.DurableFiles;
import io.rialto.proto.quotes.SpeedPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A cluster of detached processes on the loopback interface. Everything that it must know to go on
 * after the launcher's end is in its directory, so another launcher can take it over at any time.
 *
 * <p>A stop may come at any moment, also during a start: from then on nothing is launched.
 */
public final class ProcessCluster implements Cluster {

  public static final String QUOTE_PROXY = "quote-proxy";
  public static final String QUOTE_SIMULATOR = "quote-simulator";

  private final Path directory;
  private final Programs programs;
  private final Consumer<String> progress;
  private final Guardian guardian;
  private final NodeRuntime nodeRuntime;
  private final Site site;

  private ClusterFile file;
  private ProcessLedger ledger;
  private final MemberWait watch = new MemberWait(this);
  private final Map<String, Process> children = new HashMap<>();
  private final Map<String, Map<String, String>> environments = new HashMap<>();
  private final Map<String, Programs> builds = new HashMap<>();
  private final Set<String> newcomers = new HashSet<>();
  private final Set<String> emptied = new HashSet<>();
  private final Map<String, List<String>> serviceOptions = new HashMap<>();
  private List<String> nodeOptions = List.of();
  private boolean stopped;
  private boolean overridesMoves;

  private ProcessCluster(
      Path directory,
      Programs programs,
      Consumer<String> progress,
      Guardian guardian,
      NodeRuntime nodeRuntime,
      Site site,
      ClusterFile file,
      ProcessLedger ledger) {
    this.directory = directory;
    this.programs = programs;
    this.progress = progress;
    this.guardian = guardian;
    this.nodeRuntime = nodeRuntime;
    this.site = site;
    this.file = file;
    this.ledger = ledger;
  }

  /**
   * Lays out a new cluster on free ports; starts nothing yet.
   *
   * @param progress is told what happens, a line at a time
   */
  public static ProcessCluster create(
      ClusterPlan plan, Programs programs, Consumer<String> progress) throws IOException {
    plan.refuseForeignData();
    return create(plan, ClusterLayout.onLoopback(plan), new LoopbackSite(), programs, progress);
  }

  /** The same around data that is there, of a cluster whose own files are gone. */
  public static ProcessCluster create(
      ClusterPlan plan, StoredCluster stored, Programs programs, Consumer<String> progress)
      throws IOException {
    plan.refuseUnfinishedRestore();
    ClusterFile file = stored.layOut(plan);
    ProcessCluster cluster = create(plan, file, new LoopbackSite(), programs, progress);
    cluster.remember(true);
    return cluster;
  }

  /** The same at another site, for which {@code file} was laid out. The cluster closes the site. */
  public static ProcessCluster create(
      ClusterPlan plan, ClusterFile file, Site site, Programs programs, Consumer<String> progress)
      throws IOException {
    try {
      plan.refuseForeignFiles();
      DurableFiles.createPrivateDirectory(plan.directory());
      DurableFiles.createPrivateDirectory(plan.data());
      ProcessLedger ledger =
          new ProcessLedger(plan.delayScale(), plan.seed(), plan.quotePolicy())
              .withC1(plan.nodeRuntime().prefersC1());
      ledger.save(plan.directory());
      ClusterLayout.makeCertificates(file);
      file.save(plan.directory());
      Guardian guardian =
          plan.guarded() ? Guardian.start(plan.directory().resolve("guardian.log")) : null;
      return new ProcessCluster(
          plan.directory(), programs, progress, guardian, plan.nodeRuntime(), site, file, ledger);
    } catch (IOException | RuntimeException failure) {
      site.close();
      throw failure;
    }
  }

  /** Takes over a cluster that was laid out before, running or not. */
  public static ProcessCluster open(Path directory, Programs programs, Consumer<String> progress)
      throws IOException {
    ClusterFile file = ClusterFile.load(directory.toAbsolutePath().normalize());
    ClusterDirectory named = new ClusterDirectory(directory.toAbsolutePath().normalize(), file);
    Optional<ClusterDirectory> original = named.original().filter(ClusterDirectory::isSettled);
    if (original.isPresent()) {
      // A folder for clients, whose file may be outdated.
      return open(original.get().path(), programs, progress);
    }
    // Of a directory's names, the origin is the one on its processes' command lines.
    Path absolute = named.isSettled() ? named.origin() : named.path();
    return open(absolute, file, programs, progress);
  }

  static ProcessCluster open(
      Path absolute, ClusterFile file, Programs programs, Consumer<String> progress)
      throws IOException {
    return new ProcessCluster(
        absolute,
        programs,
        progress,
        null,
        NodeRuntime.lasting(),
        new LoopbackSite(),
        file,
        ProcessLedger.load(absolute, file));
  }

  /** Whether none of the nodes of a cluster is known to run. */
  public static boolean isDown(ClusterDirectory cluster) {
    try {
      ProcessLedger ledger = ProcessLedger.load(cluster.path(), cluster.stored());
      return cluster.stored().nodes().stream().noneMatch(node -> ledger.isRunning(node.id()));
    } catch (IOException unknown) {
      return true;
    }
  }

  @Override
  public synchronized ClusterFile file() {
    return file;
  }

  public Path directory() {
    return directory;
  }

  /** Whether its JVMs use C1 alone where the host has few cores. */
  public synchronized boolean prefersC1() {
    return ledger.prefersC1();
  }

  /** Gives the nodes another jar from their next start on; null for trading. */
  public synchronized void setMachine(String jar) throws IOException {
    if (!Objects.equals(jar, file.machine())) {
      file = file.withMachine(jar);
      file.save(directory);
    }
  }

  /** Changes where prices come from, and how they are asked for, from the next start on. */
  public synchronized void setQuotes(
      Optional<Double> delayScale, Optional<Long> seed, Optional<SpeedPolicy> policy)
      throws IOException {
    ledger =
        ledger.withQuotes(
            delayScale.orElse(ledger.delayScale()),
            seed.orElse(ledger.seed()),
            policy.orElse(ledger.quotePolicy()));
    ledger.save(directory);
  }

  /**
   * Gives the quote proxy's program further options from its next start on. Who takes the cluster
   * over does not know them.
   */
  public synchronized void setQuoteProxyOptions(List<String> options) {
    serviceOptions.put(QUOTE_PROXY, List.copyOf(options));
  }

  /** The same for the quote simulator. */
  public synchronized void setSimulatorOptions(List<String> options) {
    serviceOptions.put(QUOTE_SIMULATOR, List.copyOf(options));
  }

  /** Gives a stopped cluster a quote simulator, or takes it away. */
  public synchronized void setSimulated(boolean isSimulated) throws ClusterException {
    if (isSimulated != (file.quoteSimulator() != null)) {
      file = file.withQuoteSimulator(isSimulated ? ClusterLayout.newSimulator(directory) : null);
      ledger = ledger.without(QUOTE_SIMULATOR);
      remember(ledger.bootstrapped());
    }
  }

  /** The same for the nodes' program. */
  public synchronized void setNodeOptions(List<String> options) {
    nodeOptions = List.copyOf(options);
  }

  /**
   * Lets one node start on an empty data directory. Throws {@link IllegalArgumentException} if
   * there is no such node.
   */
  public synchronized void allowEmpty(String node) {
    if (!nodes().contains(node)) {
      throw new IllegalArgumentException(
          node + " is no node; there are " + String.join(", ", nodes()));
    }
    emptied.add(node);
  }

  /**
   * A custom state machine needs no prices. Its file keeps the addresses of the price processes,
   * because a jar with which the nodes do not start is forgotten again. Those that an earlier
   * release has started are members for as long as they run.
   */
  @Override
  public synchronized List<String> members() {
    return ClusterLayout.members(file).stream()
        .filter(member -> needsPrices() || allNodes().contains(member) || isRunning(member))
        .toList();
  }

  /** False for a custom state machine. */
  public synchronized boolean needsPrices() {
    return file.machine() == null;
  }

  @Override
  public synchronized boolean isRunning(String member) {
    return ledger.isRunning(member);
  }

  @Override
  public synchronized Optional<Integer> exitCode(String member) throws ClusterException {
    requireMember(member);
    Process child = children.get(member);
    return child == null ? Optional.empty() : Launch.exitCode(child);
  }

  @Override
  public Path dataDirectory(String node) {
    return Path.of(file().node(node).data());
  }

  public Site site() {
    return site;
  }

  @Override
  public synchronized void setEnvironment(String member, Map<String, String> variables)
      throws ClusterException {
    requireMember(member);
    environments.put(member, Map.copyOf(variables));
  }

  /** Runs a member from another build, from its next start on. The choice is not saved. */
  public synchronized void setPrograms(String member, Programs build) throws ClusterException {
    requireMember(member);
    builds.put(member, build);
  }

  /** The members whose processes run. */
  public List<String> running() {
    return members().stream().filter(this::isRunning).toList();
  }

  @Override
  public Path log(String member) throws ClusterException {
    requireMember(member);
    return directory.resolve(member + ".log");
  }

  @Override
  public void start() throws ClusterException, InterruptedException {
    start(() -> {});
  }

  /** The same; {@code meanwhile} runs when the voters have been launched. */
  public void start(Runnable meanwhile) throws ClusterException, InterruptedException {
    if (needsPrices() && file().quoteSimulator() != null) {
      launchIfDown(QUOTE_SIMULATOR);
    }
    startProxy();
    startNodes(meanwhile);
  }

  /** Starts the proxy and the nodes, and waits until these are ready. */
  public void startWithoutSimulator() throws ClusterException, InterruptedException {
    startProxy();
    startNodes();
  }

  private void startProxy() throws ClusterException, InterruptedException {
    if (!needsPrices()) {
      return;
    }
    launchIfDown(QUOTE_PROXY);
    Path keys = Programs.quoteKeys(file());
    watch.await("the quote proxy's key", List.of(QUOTE_PROXY), () -> Files.exists(keys));
  }

  /** Starts the nodes alone and waits until all are ready; commands that need a price wait. */
  public void startNodes() throws ClusterException, InterruptedException {
    startNodes(() -> {});
  }

  private void startNodes(Runnable meanwhile) throws ClusterException, InterruptedException {
    launchVoters();
    meanwhile.run();
    awaitMembers();
    remember(true);
    for (String replica : readReplicas()) {
      startReadReplica(replica);
    }
  }

  /** After an interrupted move, or with a recreated file, the log may have other addresses. */
  private synchronized void launchVoters() throws ClusterException {
    overridesMoves = StoredMoves.contradict(file);
    try {
      for (String node : nodes()) {
        launchIfDown(node);
      }
      if (overridesMoves) {
        progress.accept(
            "the log lacks addresses of cluster.json: ./rialto cluster move --keep-data records"
                + " them");
      }
    } finally {
      overridesMoves = false;
    }
  }

  /** Gives a stopped node other addresses from its next start on. */
  synchronized void setAddresses(ClusterFile.Node moved) throws ClusterException {
    file = file.withNode(moved);
    remember(ledger.bootstrapped());
  }

  /** The cluster serves without it, so its failure is only reported. */
  private void startReadReplica(String replica) throws InterruptedException {
    try {
      launchIfDown(replica);
      awaitReady(replica);
    } catch (ClusterException failure) {
      progress.accept(
          new MemberChanges(this).dismissRemoved()
              ? "read replica " + replica + " had been removed"
              : "the cluster runs without its read replica: " + failure.getMessage());
    }
  }

  private void awaitMembers() throws ClusterException, InterruptedException {
    try {
      watch.awaitService(progress);
    } catch (ClusterException failure) {
      if (!new MemberChanges(this).dismissRemoved()) {
        throw failure;
      }
      progress.accept("a node had been removed; the members are " + String.join(", ", nodes()));
      awaitMembers();
    }
  }

  @Override
  public void awaitReady(String node) throws ClusterException, InterruptedException {
    watch.awaitReady(node, progress);
  }

  /** Waits until a newcomer is ready and votes, and reports what it waits for. */
  void awaitVote(String node) throws ClusterException, InterruptedException {
    watch.awaitStatus(
        node,
        "to become a member",
        status ->
            status.getReady()
                && status.getMembersList().stream()
                    .anyMatch(member -> member.getNodeId().equals(node)),
        line -> progress.accept("waiting for " + node + ": " + line));
  }

  private void launchIfDown(String member) throws ClusterException {
    if (!isRunning(member)) {
      launch(member);
    }
  }

  @Override
  public void launch(String member) throws ClusterException {
    launch(member, mayBeEmpty(member));
  }

  @Override
  public void launchBlank(String node) throws ClusterException {
    launch(node, true);
  }

  /**
   * Starts one more node, which asks the cluster to take it in.
   *
   * @param id one that no node has
   * @param address as {@link MemberChanges#add(String, Optional)} takes it
   */
  synchronized void launchNewcomer(String id, Optional<String> address, boolean isReadReplica)
      throws ClusterException {
    if (allNodes().contains(id)) {
      throw new ClusterException(id + " is a node already");
    }
    if (hadNode(id)) {
      throw new ClusterException(
          id
              + " was another node, whose data is in "
              + ClusterLayout.formerData(file, id).orElseThrow()
              + ": choose another name");
    }
    file = file.withNewNode(ClusterLayout.newNode(file, directory, id, address, isReadReplica));
    newcomers.add(id);
    try {
      launch(id, false);
    } catch (ClusterException failure) {
      file = file.withoutNode(id);
      throw failure;
    } finally {
      newcomers.remove(id);
    }
  }

  /** Whether a node of this name was here before: nodes go on calling that one's address. */
  synchronized boolean hadNode(String id) {
    return ClusterLayout.formerData(file, id).isPresent();
  }

  /** Ends a node that is no member any more; its data stays. */
  void dismiss(String id) throws ClusterException {
    if (isRunning(id)) {
      terminate(id);
    }
    synchronized (this) {
      file = file.withoutNode(id);
      ledger = ledger.without(id);
      remember(ledger.bootstrapped());
    }
    new HealthPorts(directory).forget(id);
  }

  synchronized boolean mayBeEmpty(String member) {
    return !ledger.bootstrapped() || emptied.contains(member);
  }

  private synchronized void launch(String member, boolean bootstrap) throws ClusterException {
    requireMember(member);
    if (stopped) {
      throw new ClusterException("the cluster is being stopped");
    }
    Path origin = new ClusterDirectory(directory, file).origin();
    if (!ClusterDirectory.isSame(origin, directory)) {
      throw new ClusterException(
          "this cluster was started in " + origin + ": start " + member + " from there");
    }
    if (isRunning(member)) {
      throw new ClusterException(member + " is running already");
    }
    if (readReplicas().contains(member)
        && !newcomers.contains(member)
        && Files.notExists(dataDirectory(member).resolve("joined.properties"))) {
      throw new ClusterException(
          "read replica " + member + " has lost its data: run ./rialto cluster replace " + member);
    }
    if (site.sharesPorts(member)) {
      ClusterLayout.requireFreePorts(file, member);
    }
    Process started =
        Launch.start(
            command(member, bootstrap),
            environments.getOrDefault(member, Map.of()),
            directory,
            log(member));
    ProcessMark process = ProcessMark.of(started.toHandle());
    children.put(member, started);
    if (guardian != null) {
      guardian.watch(process);
    }
    // Else a restart from another shell would take C2 from a node that was given it.
    ledger = ledger.with(member, process).withC1(prefersC1() && !programs.haveChosenCompilers());
    file = ClusterLayout.withProcess(file, member, process.processId());
    remember(ledger.bootstrapped());
    progress.accept("started " + member + " (process " + process.processId() + ")");
  }

  private List<String> command(String member, boolean bootstrap) throws ClusterException {
    Programs build = builds.getOrDefault(member, programs);
    NodeRuntime runtime = nodeRuntime.withC1(prefersC1());
    List<String> program =
        switch (member) {
          case QUOTE_SIMULATOR -> build.simulator(file, ledger);
          case QUOTE_PROXY ->
              build.proxy(file, ledger.quotePolicy(), PriceSettings.of(file).words());
          default ->
              newcomers.contains(member) || file.node(member).readReplica()
                  ? build.newcomer(file, file.node(member), runtime)
                  : build.node(file, file.node(member), runtime, bootstrap, site);
        };
    List<String> command = new ArrayList<>(site.commandPrefix(member));
    command.addAll(program);
    command.addAll(
        allNodes().contains(member) ? nodeOptions : serviceOptions.getOrDefault(member, List.of()));
    command.addAll(moveOptions(member));
    command.addAll(new HealthPorts(directory).options(member, file));
    return command;
  }

  /** Without these, a node that has moved would start where its log last had it. */
  private List<String> moveOptions(String member) {
    if (overridesMoves) {
      return List.of("--override-moves");
    }
    if (!allNodes().contains(member) || !StoredMoves.areKeptBy(file.node(member))) {
      return List.of();
    }
    ClusterFile.Node node = file.node(member);
    return List.of("--move-to", site.raftEndpoint(member, node) + "/" + node.endpoint());
  }

  private synchronized void remember(boolean bootstrapped) throws ClusterException {
    if (bootstrapped) {
      ledger = ledger.afterBootstrap();
    }
    try {
      ProcessLedger.whileLocked(
          directory,
          () -> {
            adoptStartedByOthers();
            ledger.save(directory);
            file.save(directory);
          });
    } catch (IOException e) {
      throw new ClusterException("could not write into " + directory + ": " + Reason.of(e), e);
    }
  }

  /** Without a quorum each {@code cluster restart} waits, so operators run several at once. */
  private void adoptStartedByOthers() throws IOException {
    ProcessLedger.load(directory, file)
        .processes()
        .forEach(
            (member, process) -> {
              if (ledger.processes().containsKey(member)
                  && !ledger.isRunning(member)
                  && process.isRunning()) {
                ledger = ledger.with(member, process);
                file = ClusterLayout.withProcess(file, member, process.processId());
              }
            });
  }

  @Override
  public void stop() throws ClusterException {
    try (site) {
      OrderlyEnd.of(beginStop(), progress);
      endGuard();
    }
  }

  @Override
  public void stopByForce() throws ClusterException {
    if (JavaRuntime.isTraining()) {
      stop();
      return;
    }
    try (site) {
      for (ProcessMark process : beginStop()) {
        process.kill();
      }
      endGuard();
    }
  }

  private synchronized List<ProcessMark> beginStop() {
    stopped = true;
    return List.copyOf(ledger.processes().values());
  }

  private void endGuard() throws ClusterException {
    if (guardian != null) {
      guardian.close();
    }
  }

  @Override
  public void kill(String member) throws ClusterException {
    ProcessMark process = runningProcess(member);
    process.kill();
    release(process);
  }

  @Override
  public void terminate(String member) throws ClusterException {
    ProcessMark process = runningProcess(member);
    OrderlyEnd.of(List.of(process), progress);
    release(process);
  }

  private void release(ProcessMark process) throws ClusterException {
    if (guardian != null) {
      guardian.release(process);
    }
  }

  @Override
  public void pause(String member) throws ClusterException {
    runningProcess(member).signal(ProcessMark.Signal.STOP);
  }

  @Override
  public void resume(String member) throws ClusterException {
    runningProcess(member).signal(ProcessMark.Signal.CONT);
  }

  private synchronized ProcessMark runningProcess(String member) throws ClusterException {
    requireMember(member);
    if (!ledger.isRunning(member)) {
      throw new ClusterException(member + " is not running");
    }
    return ledger.processes().get(member);
  }

  /** Null if the member was never started. */
  private synchronized ProcessMark latestProcess(String member) {
    return ledger.processes().get(member);
  }

  @Override
  public boolean isPaused(String member) {
    ProcessMark process = latestProcess(member);
    return process != null && process.isRunning() && process.isPaused();
  }

  private void requireMember(String member) throws ClusterException {
    if (!members().contains(member)) {
      throw new ClusterException(
          "no " + member + " in this cluster; there are " + String.join(", ", members()));
    }
  }

  /** Waits until every node has applied a log entry; returns what each holds after it. */
  public HashComparison awaitHashes(NodeStatuses statuses, long logIndex)
      throws ClusterException, InterruptedException {
    List<String> nodes = allNodes();
    watch.await(
        "all nodes to reach log index " + logIndex,
        nodes,
        () -> statuses.countAt(logIndex) == nodes.size());
    return statuses.hashesAt(logIndex);
  }
}
