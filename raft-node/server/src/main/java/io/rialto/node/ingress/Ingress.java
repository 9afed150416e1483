package io.rialto.node.ingress;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.rialto.node.access.Hashing;
import io.rialto.node.access.PasswordThread;
import io.rialto.node.access.Passwords;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveStores;
import io.rialto.node.ingress.adapter.MachineAdapter;
import io.rialto.node.ingress.admin.ArchiveService;
import io.rialto.node.ingress.auth.AccessOperations;
import io.rialto.node.ingress.auth.AccessReads;
import io.rialto.node.ingress.auth.AccessRecovery;
import io.rialto.node.ingress.auth.AccessService;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.CallScopedHashing;
import io.rialto.node.ingress.auth.CredentialVerifier;
import io.rialto.node.ingress.auth.FairHashing;
import io.rialto.node.ingress.auth.LogInCounts;
import io.rialto.node.ingress.auth.LoginActivityRecorder;
import io.rialto.node.ingress.auth.RemotePasswordHashing;
import io.rialto.node.ingress.forwarding.Forwarding;
import io.rialto.node.ingress.peers.ArchiveReporter;
import io.rialto.node.ingress.peers.ClockProblems;
import io.rialto.node.ingress.peers.ClockWatch;
import io.rialto.node.ingress.peers.HashReporter;
import io.rialto.node.ingress.peers.JarCalls;
import io.rialto.node.ingress.peers.LeaderBarrier;
import io.rialto.node.ingress.peers.LossTeller;
import io.rialto.node.ingress.peers.NodeConnections;
import io.rialto.node.ingress.peers.PeerService;
import io.rialto.node.ingress.peers.Successors;
import io.rialto.node.ingress.peers.UpgradeCheck;
import io.rialto.node.ingress.policy.CommandGate;
import io.rialto.node.ingress.policy.PolicyInterceptor;
import io.rialto.node.ingress.policy.Refusals;
import io.rialto.node.ingress.policy.Rights;
import io.rialto.node.ingress.reads.QueryThreads;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.ingress.reads.StreamedScans;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Transport;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.quotes.QuoteDesk;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.AnswerFigures;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Lives;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Responder;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SequencerThread;
import io.rialto.node.sequencer.Stamps;
import io.rialto.proto.cluster.RewindTimeReply;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's public services on one port: trading, health, reflection and what is added to them. */
public final class Ingress implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);

  private final ReplicatedMachine machine;
  private final Executor callThreads = threads("rialto-call", Limits.CALL_THREADS);
  private final ScheduledExecutorService refreshThread =
      Executors.newSingleThreadScheduledExecutor(ReadThreads.named("rialto-refresh"));
  private final ReadThreads readThreads = new ReadThreads();
  private final QueryThreads queryThreads;
  private final HealthStatusManager health = new HealthStatusManager();
  private final Transport transport;
  private final NodeConnections connections;
  private final ClockWatch clocks;
  private final ClockProblems clockProblems;
  private final UpgradeCheck upgradeCheck;
  private final QuoteDesk desk;
  private final Responder responder = new Responder();
  private final PasswordThread passwordThread = new PasswordThread();
  private final Optional<AccessRecovery> recovery;
  private final LogInCounts logIns = new LogInCounts();
  private final Refusals refusals = new Refusals();
  private final Sequencer sequencer;
  private final Archive archive;
  private final TradingService trading;
  private final Forwarding forwarding;
  private final Server server;
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * @param stepDown gives the engine's leadership up, because this node's clock is wrong; returns
   *     at once
   * @param failStop ends the node if the sequencer fails: without it nothing would be answered
   * @param added further services for the same port; each method needs a row in the policy table
   */
  public Ingress(
      ReplicatedMachine machine,
      IngressOptions options,
      Runnable stepDown,
      FailStop failStop,
      List<BindableService> added) {
    this.machine = machine;
    this.transport = options.transport();
    Leaders leaders = new Leaders(machine, options.nodeId(), options.endpoints());
    connections = new NodeConnections(leaders, callThreads, transport);
    desk =
        new QuoteDesk(
            transport, options.quoteProxies(), options.quoteKeys(), options.clock()::nanos);
    clocks = new ClockWatch(leaders, connections, options.clock());
    upgradeCheck = new UpgradeCheck(machine, leaders, clocks, connections);
    Stamps stamps = new Stamps(options.clock(), clocks::verdict, stepDown);
    Lives lives = new Lives(new SecureRandom(), options.recoveredFor());
    sequencer =
        new Sequencer(
            machine,
            desk,
            responder::deliver,
            leaders,
            stamps,
            lives,
            options.symbolsAtBootstrap(),
            options.clock(),
            new SequencerThread(failStop));
    clockProblems = new ClockProblems(machine, sequencer, stamps, clocks, options.clock());
    machine.onApplied(new HashReporter(sequencer, leaders, connections)::applied);
    machine.onLeaderLost(new LossTeller(leaders, connections)::tell);
    MachineAdapter adapter = MachineAdapter.of(machine);
    machine
        .takeoverGate()
        .ifPresent(jars -> jars.connect(new JarCalls(jars.clusterId(), connections)));
    queryThreads = new QueryThreads(options.clock()::nanos);
    Reads reads =
        new Reads(
            machine,
            adapter,
            sequencer,
            new LeaderBarrier(leaders, connections)::next,
            readThreads,
            queryThreads);
    CommandGate gate = new CommandGate(machine, leaders, refusals, options.clock());
    ArchiveReporter reporter = new ArchiveReporter(machine, sequencer, leaders, connections);
    archive =
        new Archive(
            machine,
            reporter,
            new ArchiveStores(),
            options.dataDirectory(),
            options.recoveredFor());
    StreamedScans scans = new StreamedScans(machine, readThreads);
    AccessOperations orders = new AccessOperations(machine, sequencer);
    trading =
        new TradingService(
            machine,
            adapter,
            gate,
            sequencer,
            responder,
            reads,
            archive,
            readThreads,
            options.clock());
    forwarding = new Forwarding(leaders, connections, () -> machine.standing().rowForm());
    LoginActivityRecorder notes = new LoginActivityRecorder(sequencer);
    Authentication authentication =
        new Authentication(machine, transport, notes, refusals, callThreads);
    PolicyInterceptor policy =
        new PolicyInterceptor(
            authentication, forwarding, leaders, transport, new Rights(machine), refusals);
    Hashing hashing = new CallScopedHashing(passwordThread);
    Passwords passwords =
        new Passwords(new FairHashing(new RemotePasswordHashing(leaders, connections, hashing)));
    recovery =
        options
            .recoveryPassword()
            .map(password -> new AccessRecovery(machine, sequencer, passwords, password));
    AccessService access =
        new AccessService(
            machine,
            transport,
            passwords,
            new CredentialVerifier(machine, passwords, notes, reads, callThreads),
            orders,
            new AccessReads(machine, scans, archive),
            logIns);
    NettyServerBuilder builder =
        transport
            .serving(options.listen())
            .executor(callThreads)
            .callExecutor(new TradingCalls(threads("rialto-cluster", Limits.CLUSTER_CALL_THREADS)))
            .maxInboundMessageSize(Limits.MESSAGE_BYTES_RECEIVED_MAX)
            .maxConcurrentCallsPerConnection(Limits.CALLS_PER_CONNECTION_MAX)
            .permitKeepAliveTime(Limits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true);
    List<BindableService> services =
        List.of(
            trading,
            access,
            new ArchiveService(archive, reporter, orders, scans, readThreads.scans()),
            new PeerService(machine, sequencer, leaders, options.clock(), hashing),
            health.getHealthService(),
            ProtoReflectionServiceV1.newInstance());
    Stream.concat(services.stream(), added.stream())
        .map(policy::guard)
        .forEach(builder::addService);
    server = builder.build();
  }

  /**
   * Serves; health says SERVING from now on unless it is set otherwise.
   *
   * @return the port that was bound
   * @throws IOException if the address cannot be bound
   */
  public int start() throws IOException {
    if (transport.certificates().isEmpty()) {
      LOG.warn("ports speak plain text: serve trusted networks only");
    }
    sequencer.start();
    machine.onLeadershipChange(this::leadershipChanged);
    refreshThread.scheduleWithFixedDelay(
        this::refreshTriggers,
        Limits.TRIGGER_REFRESH_MILLIS,
        Limits.TRIGGER_REFRESH_MILLIS,
        TimeUnit.MILLISECONDS);
    recovery.ifPresent(
        look ->
            refreshThread.scheduleWithFixedDelay(
                look, 0, Limits.TRIGGER_REFRESH_MILLIS, TimeUnit.MILLISECONDS));
    server.start();
    archive.start();
    clocks.start(refreshThread, sequencer::isBusy, sequencer::clockRead);
    return server.getPort();
  }

  /**
   * The gate is asked for each new command: the reason to send it back, or null. Reads go on. Any
   * thread.
   */
  public void gate(Supplier<String> asked) {
    sequencer.gate(asked);
  }

  /**
   * Brings the rows of all nodes into the newest form, at one log index. Any thread.
   *
   * @return completes with that index, or with 0 if they have that form; fails with {@link
   *     RefusedException} if this node does not lead, or if another one could not follow
   */
  public CompletableFuture<Long> upgradeRows() {
    return upgradeCheck.objections().thenCompose(this::upgradeUnless);
  }

  private CompletableFuture<Long> upgradeUnless(List<String> objections) {
    List<String> lacking = new ArrayList<>(objections);
    if (machine.blueprint() instanceof Plugged plugged) {
      plugged.whyUnfitFor(machine.standing().machine()).ifPresent(lacking::add);
    }
    return lacking.isEmpty()
        ? sequencer.upgradeRows()
        : CompletableFuture.failedFuture(
            new RefusedException(Refusal.unavailable(String.join(", ", lacking))));
  }

  /** Sets log time back to the clocks; fails with {@link RefusedException}. Any thread. */
  public CompletableFuture<RewindTimeReply> rewindTime() {
    return sequencer.rewindTime();
  }

  public ClockProblems clockProblems() {
    return clockProblems;
  }

  /** Switches the cluster to exchange symbols; fails with {@link RefusedException}. Any thread. */
  public CompletableFuture<Void> switchToExchangeSymbols() {
    return sequencer.switchToExchangeSymbols();
  }

  public Archive archive() {
    return archive;
  }

  /** What has been answered since the start. Any thread. */
  public AnswerFigures answered() {
    return sequencer.answered();
  }

  /** The members that have not been heard of lately. Any thread. */
  public List<String> unheardMembers() {
    return clocks.unheard();
  }

  /** What became of the prices that were asked for, since the start. Any thread. */
  public QuoteDesk.Figures quotes() {
    return desk.figures();
  }

  /** Who came to log in, since the start. Any thread. */
  public LogInCounts logIns() {
    return logIns;
  }

  /** Who could lead after this node. */
  public Successors successors() {
    return new Successors(connections);
  }

  /** What the policy has refused, since the start. Any thread. */
  public Refusals refusals() {
    return refusals;
  }

  /** What health checks are told; the whole node is the service named "". */
  public HealthStatusManager health() {
    return health;
  }

  /**
   * Threads that end by themselves when idle: connections report their end even after the server
   * has terminated, so there is no moment at which the executor could be shut down.
   */
  private static Executor threads(String name, int count) {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            ReadThreads.named(name));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  private void leadershipChanged(Leadership now) {
    callThreads.execute(() -> forwarding.leadershipChanged(now));
  }

  private void refreshTriggers() {
    try {
      if (sequencer.leading()) {
        sequencer.refresh(machine.withMachine(Trading::armedSymbols));
      }
    } catch (RejectedExecutionException stopping) {
      LOG.debug("no refresh: the node is stopping");
    } catch (RuntimeException e) {
      // The machine may be away for a moment, while a snapshot is installed; a later look succeeds.
      LOG.warn("armed triggers could not be looked up", e);
    }
  }

  /**
   * Stops: waiting commands are sent back as UNAVAILABLE, entries in flight are given a while to
   * settle, and all that was answered is sent. To be called before the machine is closed.
   */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    health.enterTerminalState();
    refreshThread.shutdownNow();
    archive.close();
    server.shutdown();
    sequencer.close();
    desk.close();
    passwordThread.close();
    responder.close();
    trading.endStreams();
    try {
      server.awaitTermination(Limits.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
      server.shutdownNow();
      server.awaitTermination(Limits.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      server.shutdownNow();
    }
    connections.close();
    queryThreads.close();
    readThreads.close();
  }
}
