package io.rialto.node.raft.server;

import io.rialto.files.DurableFiles;
import io.rialto.metrics.ConnectionLimit;
import io.rialto.node.backup.source.NodeBackups;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.directory.DamageRecord;
import io.rialto.node.directory.DataFile;
import io.rialto.node.health.Problems;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.Configuration;
import io.rialto.node.raft.EngineOrders;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.apply.ApplySettings;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.apply.StateFiles;
import io.rialto.node.raft.apply.Upkeep;
import io.rialto.node.raft.election.EarlyElection;
import io.rialto.node.raft.fitness.FitnessMonitor;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.membership.MemberChanges;
import io.rialto.node.raft.membership.ReplicaChanges;
import io.rialto.node.raft.ratis.LearnerMode;
import io.rialto.node.raft.ratis.MoveGossip;
import io.rialto.node.raft.ratis.PeerAddresses;
import io.rialto.node.raft.ratis.PeerMonitor;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.ServerClose;
import io.rialto.node.raft.ratis.SilentPeers;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.raft.ratis.Submissions;
import io.rialto.node.raft.ratis.ThreadSwitches;
import io.rialto.node.raft.ratis.filter.IncarnationCheck;
import io.rialto.node.raft.ratis.floor.FloorGossip;
import io.rialto.node.raft.snapshot.SnapshotScheduler;
import io.rialto.node.raft.snapshot.Stragglers;
import io.rialto.node.raft.snapshot.Turns;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.cluster.PeerLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects Ratis to a state machine and its storage, and starts, watches and stops them. */
public final class RaftNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final long WATCH_MILLIS = 1_000;
  private static final long REMOVED_WAIT_MILLIS = 10_000;

  private final RaftGroup group;
  private final RaftPeerId self;
  private final RaftServer server;
  private final ConnectionLimit connections;
  private final EngineOrders orders;
  private final Membership membership;
  private final MemberChanges members;
  private final ReplicaChanges replicas;
  private final SilentPeers silentPeers;
  private final PeerMonitor peers;
  private final FitnessMonitor fitness;
  private final MachineHost host;
  private final RaftSafety safety;
  private final MoveGossip moves;
  private final Optional<TakeoverGate> gate;
  private final SnapshotScheduler snapshotScheduler;
  private final NodeBackups backups;
  private final CatchUp catchUp;
  private final FailStop failStop;
  private final EarlyElection earlyElection;
  private final LeadershipControl leader;
  private final RaftMonitor monitor;
  private final NodeStorage files;
  private final ReplicatedMachine machine;
  private final ScheduledExecutorService events = Schedulers.daemon("raft-events");
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile boolean isStarted;
  private volatile boolean isWatched;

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
      HostedMachine blueprint,
      FailStop failStop,
      UnaryOperator<Entry> received)
      throws IOException {
    this(
        directory,
        membership,
        settings,
        storeOptions,
        blueprint.with(Takeovers.in(directory)),
        failStop,
        received,
        RaftPort.PLAIN);
  }

  /**
   * The same with a Raft port through which tests inject faults.
   *
   * @param hosted knows the directory's takeovers already, and is run as it is
   */
  public RaftNode(
      Path directory,
      Membership membership,
      RaftSettings settings,
      StoreOptions storeOptions,
      HostedMachine hosted,
      FailStop failStop,
      UnaryOperator<Entry> received,
      RaftPort port)
      throws IOException {
    this.failStop = failStop;
    this.membership = membership;
    Upkeep upkeep = new Upkeep(settings.upkeep());
    RaftGroupId groupId = StoredReplica.groupId(membership.clusterId());
    Path storage = DataFile.RAFT.in(directory);
    Path live = DataFile.LIVE.in(directory).resolve(groupId.getUuid().toString());
    Files.createDirectories(storage);
    DurableFiles.createDirectories(live);
    Path log = DataFile.LOG.inGroup(storage.resolve(groupId.getUuid().toString()));
    safety = new RaftSafety(directory, log.getParent(), failStop);
    DamageRecord damage = new DamageRecord(directory);
    LiveDirectory liveDirectory = new LiveDirectory(live);
    boolean hasData = Files.exists(log);
    // Who has no members to begin with calls no election, and waits until a leader writes to it.
    group =
        membership.isNewcomer()
            ? RaftGroup.valueOf(groupId)
            : RaftGroup.valueOf(
                groupId, membership.members().stream().map(Configuration::peer).toList());
    self = RaftPeerId.valueOf(membership.nodeId());
    gate =
        hosted.code().isPresent()
            ? Optional.of(new TakeoverGate(directory, hosted, membership, NodeClock.SYSTEM))
            : Optional.empty();
    host =
        new MachineHost(
            new StateFiles(directory, liveDirectory, storeOptions, safety, damage),
            new ApplySettings(hosted, gate, received, upkeep),
            membership,
            failStop,
            this::leadershipChanged);
    earlyElection =
        new EarlyElection(
            self, groupId, membership::ids, events, host.succession(), this::announceLeadership);
    Parameters parameters = settings.parameters();
    IncarnationCheck incarnations = new IncarnationCheck(membership);
    FloorGossip floors =
        new FloorGossip(
            log.getParent(),
            membership.self(),
            membership::members,
            safety.votes(),
            this::division,
            incarnations::mayBeLeftOver,
            failStop);
    moves = new MoveGossip(membership, failStop);
    RaftGroupMemberId member = RaftGroupMemberId.valueOf(self, groupId);
    peers = new PeerMonitor(member, membership, parameters);
    connections =
        port.configure(
            parameters,
            member,
            safety,
            floors,
            moves,
            incarnations,
            earlyElection.lines(),
            this::isFollower);
    server =
        RaftServer.newBuilder()
            .setServerId(self)
            .setGroup(group)
            .setStateMachine(host)
            .setProperties(settings.properties(storage, membership.listening()))
            .setParameters(parameters)
            // Forming a directory anew is decided by the node's identity, not by the engine.
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    PeerAddresses.checkReplies(server, moves, floors, incarnations);
    orders = new EngineOrders(server, self, groupId);
    members = new MemberChanges(server, groupId, orders, membership);
    replicas = new ReplicaChanges(server, groupId, orders, membership, members);
    snapshotScheduler =
        new SnapshotScheduler(
            host,
            upkeep,
            new Turns(membership.nodeId(), membership::ids, InstantSource.system()),
            new Stragglers(server, groupId, settings.preservedEntries()),
            orders,
            failStop);
    backups =
        new NodeBackups(
            host, damage, snapshotScheduler, () -> division().getRaftLog().getFlushIndex());
    catchUp = new CatchUp(host, hasData);
    silentPeers = new SilentPeers(server, membership::otherIds, settings.electionTimeoutMax());
    Problems problems = new Problems();
    fitness =
        new FitnessMonitor(
            problems, membership::otherIds, orders::handOver, Schedulers.daemon("raft-sampler"));
    leader = new LeadershipControl(this::division, host, earlyElection, orders, fitness);
    monitor = new RaftMonitor(this::division, host, catchUp, safety, problems);
    files =
        new NodeStorage(
            host,
            liveDirectory,
            safety,
            floors,
            membership.moves(),
            damage,
            snapshotScheduler,
            this::division);
    machine =
        new RatisMachine(
            this::division,
            host,
            new Submissions(server, self, groupId, leader),
            leader,
            earlyElection,
            fitness,
            catchUp,
            membership,
            gate);
  }

  public void start() throws IOException {
    isStarted = true;
    moves.start(this::watchSoon);
    server.start();
    logReplay();
    ThreadSwitches.shorten(division());
    catchUp.start(division());
    Configuration.read(division().getRaftConf(), membership);
    PeerAddresses.refresh(division(), group, moves);
    PeerAddresses.reserveIds(division(), membership);
    new LearnerMode(division(), membership, events).start(safety.votes().isRefilling());
    safety.start(division());
    peers.refresh(server);
    monitor.started();
    earlyElection.start(server);
    fitness.start(division());
    events.scheduleAtFixedRate(this::watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    isWatched = true;
    snapshotScheduler.start();
  }

  private void logReplay() throws IOException {
    long stored = host.snapshotFigures().openedIndex();
    long last = division().getRaftLog().getNextIndex() - 1;
    LOG.info(
        "the stored state is at log index {}; log entries to replay: {}",
        stored,
        Math.max(0, last - stored));
  }

  /**
   * Halts this node if its log says that it was removed and no leader contacts it soon. Ratis
   * starts such a node as a newcomer, which would wait for ever. Not for a node that joins.
   */
  public void haltLaterIfRemoved() {
    Runnable check =
        () -> {
          if (!monitor.isClosing()
              && leader.leadership().leaderId() == null
              && !safety.votes().isRefilling()
              && !membership.has(membership.nodeId())) {
            host.ratisShutdown().haltIfRemoved();
          }
        };
    events.schedule(check, REMOVED_WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  public ReplicatedMachine machine() {
    return machine;
  }

  public LeadershipControl leader() {
    return leader;
  }

  public RaftMonitor monitor() {
    return monitor;
  }

  /** Those of the Raft port. */
  public ConnectionLimit connections() {
    return connections;
  }

  /** Whether this node reaches the other voters' Raft ports. Any thread. */
  public List<PeerLink> peerLinks() {
    return peers.links();
  }

  public NodeStorage storage() {
    return files;
  }

  /** What this node can give to backups, and what it knows of them. */
  public NodeBackups backups() {
    return backups;
  }

  /** The engine can die without its process: a node like that would look alive and do nothing. */
  private void watch() {
    try {
      DivisionInfo info = division().getInfo();
      if (!monitor.isClosing() && !info.isAlive()) {
        host.ratisShutdown().halt("Ratis is " + info.getLifeCycleState());
      }
      PeerAddresses.refresh(division(), group, moves);
      safety.checkConfiguration(division());
      silentPeers.look(info);
      peers.refresh(server);
      members.look(System.nanoTime());
      fitness.look(
          info.isLeader(),
          monitor.ready(),
          machine.lastLogIndex(),
          info.getLastAppliedIndex(),
          host.blueprint().rulesCompleted());
      announceLeadership();
      backups.look();
      monitor.announceReadiness();
    } catch (IOException | RuntimeException e) {
      if (!monitor.isClosing()) {
        failStop.halt(ExitCode.ENGINE, "Ratis does not answer", e);
      }
    }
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

  private void announceLeadership() {
    leader.announceLeadership();
  }

  private void leadershipChanged() {
    try {
      events.execute(this::announceLeadership);
    } catch (RejectedExecutionException e) {
      LOG.debug("a change of leadership is ignored because the node is stopping", e);
    }
  }

  private void watchSoon() {
    try {
      if (isWatched) {
        events.execute(this::watch);
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("a move is not followed because the node is stopping", e);
    }
  }

  /** A member's addresses in the Raft configuration, which no move changes. */
  public Optional<Member> loggedAddresses(String id) throws IOException {
    return Configuration.member(division().getRaftConf(), id);
  }

  private boolean isFollower() {
    try {
      return division().getInfo().isFollower();
    } catch (IOException | RuntimeException e) {
      LOG.debug("starting or stopping: this node has no role", e);
      return false;
    }
  }

  public RaftServer.Division division() throws IOException {
    return server.getDivision(group.getGroupId());
  }

  /** Stops taking part: applies what is committed, takes a snapshot and closes. */
  @Override
  public void close() throws IOException {
    if (isClosed.getAndSet(true)) {
      return;
    }
    monitor.closing();
    snapshotScheduler.close();
    host.closing();
    events.shutdown();
    fitness.close();
    silentPeers.close();
    peers.close();
    ServerClose.evenIfUnstarted(server);
    host.close();
    safety.close();
    if (gate.isPresent() && isStarted) {
      gate.get().close(host.snapshotIndex());
    } else if (gate.isPresent()) {
      gate.get().closeUnused();
    }
  }
}
