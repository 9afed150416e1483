package io.rialto.node.raft;

import io.rialto.files.DurableFiles;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.ops.DamageRecord;
import io.rialto.node.ops.DirectoryMark;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Health;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.NodeClock;
import io.rialto.node.ops.Problems;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.plugged.Takeovers;
import io.rialto.node.raft.apply.ApplyFigures;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.backup.NodeBackups;
import io.rialto.node.raft.election.EarlyElection;
import io.rialto.node.raft.election.Succession;
import io.rialto.node.raft.fitness.FitnessMonitor;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.membership.Configuration;
import io.rialto.node.raft.membership.MemberChanges;
import io.rialto.node.raft.membership.ReplicaChanges;
import io.rialto.node.raft.ratis.EntryMessage;
import io.rialto.node.raft.ratis.LearnerMode;
import io.rialto.node.raft.ratis.PeerAddresses;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.raft.ratis.RunningLog;
import io.rialto.node.raft.ratis.SilentPeers;
import io.rialto.node.raft.ratis.Submissions;
import io.rialto.node.raft.ratis.ThreadSwitches;
import io.rialto.node.raft.ratis.VoteFloor;
import io.rialto.node.raft.snapshot.SnapshotFigures;
import io.rialto.node.raft.snapshot.SnapshotScheduler;
import io.rialto.node.raft.snapshot.Stragglers;
import io.rialto.node.raft.snapshot.Turns;
import io.rialto.node.raft.snapshot.Upkeep;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StoreFigures;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's Raft engine with the trading machine in it. */
public final class RaftNode implements ReplicatedMachine, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final long WATCH_MILLIS = 1_000;
  private static final long REMOVED_WAIT_MILLIS = 10_000;

  private final RaftGroup group;
  private final RaftPeerId self;
  private final RaftServer server;
  private final EngineOrders orders;
  private final Membership membership;
  private final MemberChanges members;
  private final ReplicaChanges replicas;
  private final Submissions submissions;
  private final SilentPeers silentPeers;
  private final FitnessMonitor fitness;
  private final MachineHost host;
  private final RaftSafety safety;
  private final DamageRecord damage;
  private final LiveDirectory liveDirectory;
  private final Optional<TakeoverGate> gate;
  private final SnapshotScheduler snapshotScheduler;
  private final NodeBackups backups;
  private final CatchUp catchUp;
  private final FailStop failStop;
  private final EarlyElection earlyElection;
  private final Problems problems = new Problems();
  private final List<Consumer<Leadership>> leadershipListeners = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService events = scheduler("raft-events");
  private volatile Consumer<Boolean> readinessListener = ready -> {};
  private volatile boolean started;
  private volatile boolean closing;
  private Leadership announced = new Leadership(false, 0, null);

  /**
   * Prepares the node; {@link #start} lets it take part.
   *
   * @param directory the node's data directory; {@code raft} and {@code live} below it are made
   * @param received what the machine gets of an entry: the same, but in tests that corrupt a
   *     replica
   * @throws LogDamagedException if the log holds damage other than a torn end
   */
  public RaftNode(
      Path directory,
      Membership membership,
      RaftSettings settings,
      StoreOptions storeOptions,
      Blueprint blueprint,
      FailStop failStop,
      UnaryOperator<Entry> received)
      throws IOException {
    this(
        directory,
        membership,
        settings,
        storeOptions,
        blueprint,
        failStop,
        received,
        RaftPort.PLAIN);
  }

  /** The same with a Raft port through which tests inject faults. */
  public RaftNode(
      Path directory,
      Membership membership,
      RaftSettings settings,
      StoreOptions storeOptions,
      Blueprint blueprint,
      FailStop failStop,
      UnaryOperator<Entry> received,
      RaftPort port)
      throws IOException {
    this.failStop = failStop;
    this.membership = membership;
    Upkeep upkeep = new Upkeep(settings.upkeep());
    RaftGroupId groupId = groupId(membership.clusterId());
    Path storage = directory.resolve("raft");
    Path live = directory.resolve("live").resolve(groupId.getUuid().toString());
    Files.createDirectories(storage);
    DurableFiles.createDirectories(live);
    Path log = storage.resolve(groupId.getUuid().toString()).resolve("current");
    safety = new RaftSafety(directory, log.getParent(), failStop);
    damage = new DamageRecord(directory);
    liveDirectory = new LiveDirectory(live);
    boolean hasData = Files.exists(log);
    // Who has no members to begin with calls no election, and waits until a leader writes to it.
    group =
        membership.isNewcomer()
            ? RaftGroup.valueOf(groupId)
            : RaftGroup.valueOf(
                groupId, membership.members().stream().map(Configuration::peer).toList());
    self = RaftPeerId.valueOf(membership.nodeId());
    Blueprint machine = blueprint;
    if (blueprint instanceof Plugged plugged && plugged.code().isPresent()) {
      Plugged withTakeovers = plugged.with(Takeovers.in(directory));
      machine = withTakeovers;
      gate = Optional.of(new TakeoverGate(directory, withTakeovers, membership, NodeClock.SYSTEM));
    } else {
      gate = Optional.empty();
    }
    host =
        new MachineHost(
            liveDirectory,
            safety,
            damage,
            storeOptions,
            machine,
            gate,
            membership,
            upkeep,
            failStop,
            DirectoryMark.diverged(directory)::set,
            DirectoryMark.removed(directory)::set,
            received,
            this::leadershipChanged);
    earlyElection =
        new EarlyElection(
            self, groupId, membership::ids, events, host.succession(), this::announceLeadership);
    Parameters parameters = settings.parameters();
    port.configure(parameters, safety, earlyElection.lines(), this::isFollower);
    server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(group)
            .setStateMachine(host)
            .setProperties(settings.properties(storage, membership.self()))
            .setParameters(parameters)
            // Forming a directory anew is decided by the node's identity, not by the engine.
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    orders = new EngineOrders(server, self, groupId);
    members = new MemberChanges(server, groupId, orders, membership);
    replicas = new ReplicaChanges(server, groupId, orders, membership);
    snapshotScheduler =
        new SnapshotScheduler(
            host,
            upkeep,
            new Turns(membership.nodeId(), membership::ids, InstantSource.system()),
            new Stragglers(server, groupId, settings.preservedEntries()),
            orders,
            failStop);
    submissions = new Submissions(server, self, groupId);
    backups =
        new NodeBackups(
            host, damage, snapshotScheduler, () -> division().getRaftLog().getFlushIndex());
    catchUp = new CatchUp(host, hasData);
    silentPeers = new SilentPeers(server, membership::otherIds);
    fitness =
        new FitnessMonitor(
            problems, membership::otherIds, orders::handOver, scheduler("raft-sampler"));
  }

  /**
   * One Raft group serves one shard of users; its id follows from the cluster's name and the shard.
   */
  public static RaftGroupId groupId(String clusterId) {
    String name = "rialto/" + clusterId + "/shard-0";
    return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
  }

  public static ScheduledExecutorService scheduler(String name) {
    return Executors.newSingleThreadScheduledExecutor(
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  public void start() throws IOException {
    server.start();
    ThreadSwitches.shorten(division());
    catchUp.start(division());
    Configuration.read(division().getRaftConf(), membership);
    PeerAddresses.refresh(division(), group);
    PeerAddresses.reserveIds(division(), membership);
    new LearnerMode(division(), membership, events).start();
    safety.start(division());
    started = true;
    earlyElection.start(server);
    fitness.start(division());
    events.scheduleAtFixedRate(this::watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    snapshotScheduler.start();
  }

  /**
   * Halts this node if its log says that it was removed and no leader contacts it soon. Ratis
   * starts such a node as a newcomer, which would wait for ever. Not for a node that joins.
   */
  public void haltLaterIfRemoved() {
    Runnable check =
        () -> {
          if (!closing && leadership().leaderId() == null) {
            host.ratisShutdown().haltIfRemoved();
          }
        };
    events.schedule(check, REMOVED_WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Takes a snapshot now, whether one is due or not. Any thread.
   *
   * @return the newest snapshot's log index; fails if none came about
   */
  public CompletableFuture<Long> takeSnapshot() {
    return snapshotScheduler.takeSnapshot();
  }

  /** What is wrong with this node although it runs. */
  public Problems problems() {
    return problems;
  }

  /** The damage that this node knows of. */
  public DamageRecord damage() {
    return damage;
  }

  /** The node's files, once it has started. */
  public NodeStorage storage() throws IOException {
    return new NodeStorage(host, liveDirectory, safety, new RunningLog(division()));
  }

  /** See {@link MachineHost#verifySnapshotsWith}. */
  public void verifySnapshotsWith(
      Function<SnapshotDirectory.StoredSnapshot, CompletableFuture<Boolean>> check) {
    host.verifySnapshotsWith(check);
  }

  /** See {@link RaftSafety#standNoEarlierThan}; before the start. */
  public void standNoEarlierThan(long index) {
    safety.standNoEarlierThan(index);
  }

  /** What restricts this node's votes while its log may be incomplete. */
  public VoteFloor voteFloor() {
    return safety.votes();
  }

  /** What this node can give to backups, and what it knows of them. */
  public NodeBackups backups() {
    return backups;
  }

  /** The engine can die without its process: a node like that would look alive and do nothing. */
  private void watch() {
    try {
      DivisionInfo info = division().getInfo();
      if (!closing && !info.isAlive()) {
        host.ratisShutdown().halt("the engine is " + info.getLifeCycleState());
      }
      PeerAddresses.refresh(division(), group);
      safety.checkConfiguration(division());
      silentPeers.look(info);
      members.look(System.nanoTime());
      fitness.look(info.isLeader(), ready(), lastLogIndex(), info.getLastAppliedIndex());
      announceLeadership();
      backups.look();
      readinessListener.accept(ready());
    } catch (IOException | RuntimeException e) {
      if (!closing) {
        failStop.halt(ExitCode.ENGINE, "the engine does not answer", e);
      }
    }
  }

  @Override
  public CompletableFuture<EntryResult> submit(LogEntry entry) {
    if (entry.getSerializedSize() > Limits.RATIS_ENTRY_BYTES_MAX) {
      // Ratis would answer by making the leader step down.
      String reason = "an entry of " + entry.getSerializedSize() + " bytes is too large";
      return CompletableFuture.failedFuture(new NotReplicatedException(reason, false, null));
    }
    EntryMessage message = new EntryMessage(entry);
    if (!host.leaderReady()) {
      message
          .result()
          .completeExceptionally(new NotReplicatedException("not the leader", false, null));
      return message.result();
    }
    submissions.submit(message);
    return message.result();
  }

  @Override
  public Leadership leadership() {
    try {
      DivisionInfo info = division().getInfo();
      RaftPeerId leader = info.getLeaderId();
      boolean known = leader != null && !earlyElection.isLost(leader);
      boolean leading = host.leaderReady() && info.isLeader();
      return new Leadership(leading, info.getCurrentTerm(), known ? leader.toString() : null);
    } catch (IOException e) {
      return new Leadership(false, 0, null);
    }
  }

  /**
   * Gives leadership up, if this node has it; the nodes then elect a leader, which may be this one
   * again. Any thread; returns at once.
   */
  public void stepDown() {
    orders
        .handOver(null)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                LOG.warn("this node could not step down", failure);
              }
            });
  }

  /**
   * Hands leadership to another member. Any thread.
   *
   * @param nodeId null for whichever the others elect
   * @return ends when this node no longer leads; fails if it never did, or still does
   */
  public CompletableFuture<Void> transferLeadership(String nodeId) {
    return orders.handOver(nodeId);
  }

  /**
   * Hands leadership over soon, for lack of disk space; says whether this node leads. Any thread.
   */
  public boolean giveWay() {
    fitness.diskIsNearlyFull();
    return leadership().leading();
  }

  @Override
  public Fitness fitness() {
    return fitness.fitness();
  }

  @Override
  public void peerRead(String id, ClockReading reading) {
    fitness.read(id, reading);
  }

  /** What changes the members while this node leads. */
  public MemberChanges members() {
    return members;
  }

  /** What changes the read replicas while this node leads. */
  public ReplicaChanges replicas() {
    return replicas;
  }

  /** Halts this node for good: its data directory cannot be used again. */
  public void haltAsRemoved(String reason) {
    host.ratisShutdown().haltAsRemoved(reason);
  }

  @Override
  public boolean isReadReplica() {
    return membership.isReadReplica();
  }

  @Override
  public List<Member> readReplicas() {
    return membership.readReplicas();
  }

  @Override
  public void onLeadershipChange(Consumer<Leadership> listener) {
    leadershipListeners.add(listener);
  }

  private void leadershipChanged() {
    try {
      events.execute(this::announceLeadership);
    } catch (RejectedExecutionException e) {
      LOG.debug("stopping: nobody is left to be told of a change of leadership", e);
    }
  }

  private void announceLeadership() {
    Leadership now = leadership();
    if (!now.equals(announced)) {
      announced = now;
      LOG.info(
          "term {}: {}",
          now.term(),
          now.leading()
              ? "this node leads and is ready"
              : now.leaderId() == null ? "no leader is known" : now.leaderId() + " leads");
      leadershipListeners.forEach(listener -> listener.accept(now));
    }
  }

  @Override
  public void onLeaderLost(Consumer<LeaderLoss> listener) {
    earlyElection.onLoss(listener);
  }

  @Override
  public void leaderLostBy(LeaderLoss loss) {
    earlyElection.told(loss);
  }

  @Override
  public void onApplied(Consumer<EntryResult> listener) {
    host.applied().onEach(listener);
  }

  @Override
  public StateView view() {
    return host.view();
  }

  @Override
  public StateView briefView() {
    return host.briefView();
  }

  @Override
  public CompletableFuture<Void> whenApplied(long index) {
    return host.applied().whenReached(index);
  }

  @Override
  public long lastLogIndex() {
    try {
      return division().getRaftLog().getNextIndex() - 1;
    } catch (IOException e) {
      LOG.debug("starting or stopping: this node has no log", e);
      return 0;
    }
  }

  @Override
  public boolean hasCaughtUp() {
    return catchUp.isDone();
  }

  @Override
  public CompletableFuture<Boolean> logShowsOpen() {
    return catchUp.logShowsOpen();
  }

  @Override
  public Blueprint blueprint() {
    return host.blueprint();
  }

  @Override
  public Standing standing() {
    return host.standing();
  }

  @Override
  public void deleteArchived(long upToIndex) {
    host.deleteArchived(upToIndex);
  }

  @Override
  public Optional<TakeoverGate> takeoverGate() {
    return gate;
  }

  @Override
  public <T> T withMachine(Function<Chassis, T> reader) {
    return host.withMachine(reader);
  }

  /** Whether the node can be counted on; {@link #health} says why not. */
  public boolean ready() {
    return health().ready() && safety.voteFloor().isEmpty();
  }

  /** What can be seen from outside of whether this node lives and takes part; any thread. */
  public Health health() {
    if (closing || !started) {
      return new Health(List.of(), List.of(closing ? "stopping" : "starting"));
    }
    try {
      Health health = EngineHealth.look(division().getInfo(), host);
      return health.ready() && !catchUp.isDone()
          ? health.andNotReady("has not caught up with the leader since its start")
          : health;
    } catch (IOException e) {
      return new Health(List.of("the engine does not answer: " + e.getMessage()), List.of());
    }
  }

  /** The listener is told each second whether the node is {@link #ready}. */
  public void onReadiness(Consumer<Boolean> listener) {
    readinessListener = listener;
  }

  /** The hash chain's value after an entry, or null if it is not among this node's latest. */
  public byte[] hashAt(long index) {
    return host.applied().hashAt(index);
  }

  /** What snapshots and the restart cost this node; any thread. */
  public SnapshotFigures snapshotFigures() {
    return host.snapshotFigures();
  }

  /** What this node has applied since its process started; any thread. */
  public ApplyFigures applyFigures() {
    return host.applyFigures();
  }

  /** Where its log and, if it leads, its followers stand; null before the start. Any thread. */
  public LogFigures logFigures() {
    try {
      return started ? LogFigures.of(division(), host.snapshotIndex()) : null;
    } catch (IOException e) {
      LOG.debug("stopping: this node has no log", e);
      return null;
    }
  }

  /**
   * Of the entry that was applied last, the engine's own too; 0 while it starts or stops. Any
   * thread.
   */
  public long appliedIndex() {
    LogFigures log = logFigures();
    return log == null ? 0 : log.appliedIndex();
  }

  /** What the database says of itself; null while none is open. Any thread. */
  public StoreFigures storeFigures() {
    return host.storeFigures();
  }

  /** How often this node was elected since its process started; any thread. */
  public long electionsWon() {
    return host.succession().wins();
  }

  /** How this node last became the leader; any thread. */
  public Succession succession() {
    return host.succession().latest();
  }

  /**
   * What the engine says about itself; any thread.
   *
   * @throws NotOpenException if the node has not been started
   */
  public RaftStatus status() throws IOException {
    if (!started) {
      throw new NotOpenException();
    }
    DivisionInfo info = division().getInfo();
    return new RaftStatus(
        group.getGroupId().getUuid().toString(),
        info.getCurrentRole().toString(),
        info.getLifeCycleState().toString(),
        division().getRaftLog().getStartIndex(),
        division().getRaftLog().getLastCommittedIndex(),
        host.snapshotIndex());
  }

  /**
   * Whether this node knows neither an entry nor a state. Its term and its vote do not count: it
   * can have them before anything was ever written. Any thread.
   *
   * @throws IllegalStateException if the node is starting or stopping
   */
  public boolean isBlank() throws IOException {
    return division().getRaftLog().getLastEntryTermIndex() == null
        && host.snapshotIndex() == 0
        && standing().applied().index() == 0;
  }

  private boolean isFollower() {
    try {
      return division().getInfo().isFollower();
    } catch (IOException | RuntimeException e) {
      LOG.debug("starting or stopping: this node has no role", e);
      return false;
    }
  }

  RaftServer.Division division() throws IOException {
    return server.getDivision(group.getGroupId());
  }

  /** Stops taking part: applies what is committed, takes a snapshot and closes. */
  @Override
  public void close() throws IOException {
    closing = true;
    snapshotScheduler.close();
    host.closing();
    events.shutdown();
    fitness.close();
    silentPeers.close();
    server.close();
    host.close();
    safety.close();
    if (gate.isPresent()) {
      gate.get().close(host.snapshotIndex());
    }
  }
}
