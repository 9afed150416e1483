package io.rialto.node;

import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.rialto.metrics.LogRotation;
import io.rialto.metrics.Metrics;
import io.rialto.net.NameLookups;
import io.rialto.node.StartChecks.DivergedException;
import io.rialto.node.StartChecks.NativeCodeException;
import io.rialto.node.StartChecks.RemovedException;
import io.rialto.node.bootstrap.Bootstrap;
import io.rialto.node.bootstrap.JoinRecord;
import io.rialto.node.bootstrap.JoinRequester;
import io.rialto.node.bootstrap.ReplicaRequester;
import io.rialto.node.host.HostReader;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.ingress.IngressOptions;
import io.rialto.node.ingress.admin.ClusterService;
import io.rialto.node.ingress.admin.MemberProtos;
import io.rialto.node.ingress.admin.MembershipService;
import io.rialto.node.metrics.NodeMetrics;
import io.rialto.node.metrics.PlaintextAlarm;
import io.rialto.node.metrics.ScrubMetrics;
import io.rialto.node.offline.JarAdoption;
import io.rialto.node.offline.JarAdoption.RefusedJarException;
import io.rialto.node.ops.AddressException;
import io.rialto.node.ops.DiskFullException;
import io.rialto.node.ops.DiskGuard;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Health;
import io.rialto.node.ops.HealthServer;
import io.rialto.node.ops.Identity;
import io.rialto.node.ops.Identity.ForeignDirectoryException;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.NodeClock;
import io.rialto.node.ops.NodeOptions;
import io.rialto.node.ops.Reasons;
import io.rialto.node.ops.Transport;
import io.rialto.node.plugged.MachineOption;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.raft.RaftSettings;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.ratis.VoteFloor;
import io.rialto.node.repair.ProcessRestart;
import io.rialto.node.repair.RepairOptions;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.repair.Scrubber;
import io.rialto.node.store.PrivateFiles;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.TradingOptions;
import io.rialto.node.trading.quotes.QuoteKeys;
import io.rialto.proto.shape.SavedText;
import io.rialto.ratis.Patch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * One node in the foreground: serves until it is told to stop, or halts with one of {@link
 * ExitCode}.
 */
@Command(
    name = "node",
    mixinStandardHelpOptions = true,
    description = "Runs one node of a cluster in the foreground. SIGTERM stops it cleanly.",
    footer = {"", "Exit codes: docs/operating/exit-codes.md."})
public final class NodeMain implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);

  @Mixin private NodeOptions options;

  @Mixin private MachineOption machine;

  @Mixin private RepairOptions repairOptions;

  /** Null until the directory is known to be this node's. */
  private volatile RestartRepair repair;

  public static void main(String[] arguments) {
    NameLookups.keepShortly();
    LogRotation.start();
    ProcessRestart.allow();
    // gRPC and Netty log through the JDK; what they have to say below a warning is for their
    // authors.
    java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.WARNING);
    int status =
        new CommandLine(new NodeMain())
            .setParameterExceptionHandler(NodeMain::refuseOptions)
            .execute(SavedText.withOptionFiles(withoutVerb(arguments)));
    if (status != ExitCode.OK.number()) {
      System.exit(status);
    }
  }

  /** Without the long usage text, because supervisors show only the last lines of a log. */
  private static int refuseOptions(CommandLine.ParameterException wrong, String[] arguments) {
    wrong.getCommandLine().getErr().println(wrong.getMessage() + ". See `rialto node --help`");
    return ExitCode.USAGE.number();
  }

  /** The launcher passes its verb on. */
  private static String[] withoutVerb(String[] arguments) {
    boolean named = arguments.length > 0 && arguments[0].equals("node");
    return named
        ? List.of(arguments).subList(1, arguments.length).toArray(String[]::new)
        : arguments;
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      serve();
      return ExitCode.OK.number();
    } catch (IllegalArgumentException e) {
      return refuse(ExitCode.USAGE, e);
    } catch (ForeignDirectoryException | RefusedJarException e) {
      return refuse(ExitCode.IDENTITY, e);
    } catch (RestartRepair.UnrepairedException e) {
      return refuse(e.code(), e);
    } catch (DivergedException e) {
      return refuse(ExitCode.DIVERGED, e);
    } catch (RemovedException e) {
      return refuse(ExitCode.REMOVED, e);
    } catch (LogDamagedException e) {
      return refuse(ExitCode.LOG_DAMAGED, e);
    } catch (Patch.MissingException e) {
      return refuse(ExitCode.ENGINE, e);
    } catch (StoreException e) {
      return refuse(ExitCode.STORE, e);
    } catch (DiskFullException e) {
      return refuse(ExitCode.DISK_FULL, e);
    } catch (NativeCodeException e) {
      return refuse(ExitCode.NATIVE_CODE, e);
    } catch (AddressException e) {
      return refuse(ExitCode.ADDRESS, e);
    } catch (IOException e) {
      // Somebody may have taken a port since it was found free.
      boolean taken = e instanceof BindException || e.getCause() instanceof BindException;
      return refuse(taken ? ExitCode.ADDRESS : ExitCode.STORE, e);
    } catch (RuntimeException e) {
      LOG.error("unexpected error", e);
      return refuse(ExitCode.UNEXPECTED, e);
    }
  }

  /** In a sentence, which is the last line: where it was thrown is for those who look for it. */
  private int refuse(ExitCode code, Exception reason) {
    if (repair != null) {
      repair.restartIfDamage(code, reason);
    }
    LOG.debug("the start failed", reason);
    LOG.error("cannot start, exit code {} ({}): {}", code.number(), code, Reasons.of(reason));
    return code.number();
  }

  private void halt(ExitCode code, String reason, Throwable cause) {
    try {
      repair.restartIfDamage(code, cause);
    } finally {
      FailStop.process().halt(code, reason, cause);
    }
  }

  /**
   * Holds the Raft port meanwhile, so that a second start of this node fails, and answers liveness
   * probes.
   */
  private void repairIfDue(Member self) throws IOException, InterruptedException {
    if (!repair.isDue()) {
      return;
    }
    Optional<HealthServer> probes =
        serveHealth(() -> new Health(List.of(), List.of(repair.progress())), new Metrics());
    try (ServerSocket port = new ServerSocket()) {
      port.bind(new InetSocketAddress(self.raft().host(), self.raft().port()));
      repair.beforeStart();
    } finally {
      probes.ifPresent(HealthServer::close);
    }
  }

  private void serve()
      throws IOException,
          ForeignDirectoryException,
          DivergedException,
          RemovedException,
          InterruptedException {
    options.check();
    repairOptions.check();
    HostedMachine blueprint = machine.blueprint();
    QuoteKeys named = quoteKeys(Optional.ofNullable(options.quoteKeys()));
    Transport transport = transport();
    Path directory = options.dataDirectory().toAbsolutePath();
    Optional<JoinRecord> joined = joined(directory, transport);
    Membership membership =
        joined
            .map(JoinRecord::membership)
            .orElseGet(
                () -> new Membership(options.clusterId(), options.nodeId(), options.members()));
    requireFreePorts(membership.self());
    PrivateFiles.createDirectory(directory);
    DiskGuard.Disk disk = DiskGuard.Disk.of(directory);
    DiskGuard.requireRoom(options.diskThresholds(), disk);
    Identity identity =
        Identity.claim(
            directory,
            membership.clusterId(),
            membership.nodeId(),
            options.bootstrap() || joined.isPresent() || RestartRepair.isRebuilding(directory));
    if (joined.isPresent()) {
      joined.get().keep(directory);
    }
    List<String> quoteProxies =
        options.quoteProxies().isEmpty()
            ? joined.map(JoinRecord::quoteProxies).orElse(List.of())
            : options.quoteProxies();
    transport.trackMembers(membership, quoteProxies);
    Optional<Path> quoteKeys =
        Optional.ofNullable(options.quoteKeys())
            .or(() -> joined.map(told -> JoinRecord.quoteKeys(directory)));
    QuoteKeys keys = options.quoteKeys() == null ? quoteKeys(quoteKeys) : named;
    StartChecks.refuseIfDiverged(directory);
    StartChecks.refuseIfRemoved(directory);
    StartChecks.loadDatabase(directory.resolve("native"));
    repair =
        new RestartRepair(
            directory, membership, transport, repairOptions, options.diskThresholds());
    repairIfDue(membership.self());
    boolean isRebuilding = RestartRepair.isRebuilding(directory);
    if (blueprint.code().isPresent()) {
      Optional<String> unfit =
          Identity.isUnused(directory) && joined.isEmpty() && !isRebuilding
              ? blueprint.whyUnfitFor(blueprint.mark())
              : Optional.empty();
      if (unfit.isPresent()) {
        throw new IllegalArgumentException("--machine: " + unfit.get());
      }
      JarAdoption.require(directory, blueprint);
    }
    RaftNode node =
        new RaftNode(
            directory,
            membership,
            settings(transport),
            options
                .memtableBytes()
                .map(StoreOptions::ofMemtables)
                .orElseGet(StoreOptions::standard),
            blueprint,
            this::halt,
            UnaryOperator.identity());
    VoteFloor floor = node.storage().voteFloor();
    if (repair.floor().isPresent()) {
      floor.set(repair.floor().get());
    }
    if (isFirstStart()) {
      floor.riskDataLossWithout(options.riskDataLossWithout());
    }
    Bootstrap bootstrap = new Bootstrap(membership, options.without(), transport);
    JoinRequester joining =
        new JoinRequester(
            membership,
            MemberProtos.of(membership.self()),
            node.monitor()::appliedIndex,
            transport);
    ReplicaRequester replicating =
        new ReplicaRequester(
            directory,
            membership,
            MemberProtos.of(membership.self()),
            transport,
            node.monitor()::ready,
            node::haltAsRemoved);
    Supplier<String> notAdmitted =
        membership.isReadReplica() ? replicating::reason : joining::reason;
    Supplier<String> waits =
        () ->
            node.machine()
                .takeoverGate()
                .map(TakeoverGate::waits)
                .or(
                    () ->
                        floor
                            .waits(membership.nodeId())
                            .map(text -> after(notAdmitted.get(), text)))
                .orElseGet(
                    () -> bootstrap.reason() == null ? notAdmitted.get() : bootstrap.reason());
    ClusterService status =
        new ClusterService(node, membership, bootstrap, waits, new HostReader(directory));
    MembershipService members =
        new MembershipService(node, membership, transport, quoteProxies, quoteKeys);
    IngressOptions serving = ingressOptions(membership, identity, transport);
    TradingOptions trading = new TradingOptions(quoteProxies, keys, options.symbols());
    Ingress ingress =
        new Ingress(
            node.machine(),
            Adapters.of(node.machine(), serving, trading),
            serving,
            node.leader()::stepDown,
            this::halt,
            List.of(status, members));
    status.serves(ingress);
    DiskGuard guard =
        new DiskGuard(
            options.diskThresholds(),
            disk,
            node.leader()::giveWay,
            reason -> FailStop.process().halt(ExitCode.DISK_FULL, reason, null));
    Supplier<Health> health =
        () -> node.monitor().health().andNotReady(waits.get()).andNotReady(guard.refusal());
    ingress.sequencer().gate(guard::refusal);
    Scrubber scrubber = new Scrubber(node, directory, repairOptions, repair, guard::refusal);
    ingress.port().health().setStatus("", ServingStatus.NOT_SERVING);
    PlaintextAlarm plaintext = new PlaintextAlarm(transport.isPrivate(), node.machine()::briefView);
    serveHealth(
        health,
        NodeMetrics.of(node, ingress, transport, directory, health)
            .with(plaintext)
            .with(new ScrubMetrics(scrubber)));
    CountDownLatch stopped = CleanStop.stopOnSignal(bootstrap, scrubber, membership, node, ingress);
    boolean isNew = Identity.isUnused(directory);
    if (isNew) {
      serve(ingress, membership.self());
    }
    if (!isNew || isRebuilding || bootstrap.await(floor::set)) {
      node.start();
      guard.start();
      scrubber.start();
      status.scrubsWith(scrubber);
      if (!isNew) {
        serve(ingress, membership.self());
      }
      node.monitor()
          .onReadiness(
              ignored -> {
                ingress.port().health().setStatus("", health(health.get().ready()));
                plaintext.check();
              });
      bootstrap.started(() -> hasDataAndNoLeader(node));
      if (membership.isReadReplica()) {
        replicating.start();
      } else if (joined.isPresent()) {
        joining.start();
      } else {
        node.haltLaterIfRemoved();
      }
    }
    stopped.await();
  }

  /** The first sentence may be null. */
  private static String after(String first, String second) {
    return first == null ? second : first + ". " + second;
  }

  /** Options that are meant for one start do not apply again when the node restarts itself. */
  private static boolean isFirstStart() {
    return ProcessRestart.purpose().isEmpty();
  }

  /** What this node was told of the cluster that it joins; empty if it does not join one. */
  private Optional<JoinRecord> joined(Path directory, Transport transport)
      throws IOException, AddressException, ForeignDirectoryException {
    Optional<JoinRecord> before = JoinRecord.in(directory);
    boolean wasReadReplica = before.filter(JoinRecord::isReadReplica).isPresent();
    if (wasReadReplica && !options.isReadReplica()) {
      throw new IllegalArgumentException(
          directory
              + " is a read replica's: start it with --join and --read-replica. A voter joins on an empty directory");
    }
    if (options.isReadReplica()
        && !wasReadReplica
        && (before.isPresent() || !Identity.isUnused(directory))) {
      throw new IllegalArgumentException(
          "--read-replica: "
              + directory
              + " is a voter's. A read replica joins on an empty directory");
    }
    if (options.join().isEmpty()) {
      return Optional.empty();
    }
    if (before.isEmpty()) {
      JoinRecord told =
          JoinRecord.ask(options.join(), options.nodeId(), options.address(), transport);
      StartChecks.refuseIfAtAMembersAddress(directory, told);
      return Optional.of(options.isReadReplica() ? told.asReadReplica() : told);
    }
    before.get().requireAddress(options.address());
    return before;
  }

  private static void serve(Ingress ingress, Member self) throws IOException {
    int port = ingress.start();
    System.out.println(
        "rialto-node " + self.id() + " serving on " + self.service().host() + ":" + port);
    System.out.flush();
  }

  private static boolean hasDataAndNoLeader(RaftNode node) {
    try {
      return node.machine().leadership().leaderId() == null && !node.monitor().isBlank();
    } catch (IOException | IllegalStateException stopping) {
      LOG.debug("this node is stopping", stopping);
      return false;
    }
  }

  private void requireFreePorts(Member self) throws AddressException {
    self.raft().requireFree("--members");
    self.service().requireFree("--members");
    if (options.health() != null) {
      options.health().requireFree("--health");
    }
  }

  /** Until the process ends: also while the node starts and stops. */
  private Optional<HealthServer> serveHealth(Supplier<Health> health, Metrics metrics)
      throws IOException {
    Member.Address listen = options.health();
    if (listen != null) {
      HealthServer server =
          new HealthServer(new InetSocketAddress(listen.host(), listen.port()), health, metrics);
      LOG.info("health at http://{}:{}/live, /ready and /metrics", listen.host(), server.port());
      return Optional.of(server);
    }
    return Optional.empty();
  }

  private static ServingStatus health(boolean ready) {
    return ready ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
  }

  private Transport transport() {
    try {
      return options.transport();
    } catch (IOException e) {
      throw new IllegalArgumentException("--tls: " + e.getMessage(), e);
    }
  }

  private RaftSettings settings(Transport transport) {
    RaftSettings standard = RaftSettings.standard();
    return new RaftSettings(
        Duration.ofMillis(options.electionTimeoutMillisMin()),
        Duration.ofMillis(2 * options.electionTimeoutMillisMin()),
        options.logEntriesKept(),
        options.logSegmentBytes(),
        standard.upkeep().withSnapshotEntries(options.snapshotEntries()),
        transport);
  }

  private static QuoteKeys quoteKeys(Optional<Path> file) {
    try {
      return file.map(QuoteKeys::ofFile).orElseGet(QuoteKeys::none);
    } catch (UncheckedIOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("--quote-keys: " + e.getMessage(), e);
    }
  }

  private IngressOptions ingressOptions(
      Membership membership, Identity identity, Transport transport) throws IOException {
    Member self = membership.self();
    return new IngressOptions(
        self.id(),
        new InetSocketAddress(self.service().host(), self.service().port()),
        membership.endpoints(),
        NodeClock.SYSTEM,
        identity.life(),
        transport,
        isFirstStart() ? options.recoveryPassword() : Optional.empty(),
        options.dataDirectory().toAbsolutePath());
  }
}
