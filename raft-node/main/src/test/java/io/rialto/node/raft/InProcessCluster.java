package io.rialto.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.rialto.node.FreePorts;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.apply.EntryEncoder;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.RequestCommand;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;

/**
 * Three real engines on loopback in one process, with their directories below one folder, or a lone
 * one. They have no sequencer and no client port, so the test writes every entry.
 */
public final class InProcessCluster implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  public static final String LONE_CLUSTER = "lone";
  public static final String LONE_ID = "n1";

  /** Snapshots often, in short files, and keeps no log behind them. */
  private static final RaftSettings LONE_SETTINGS =
      new RaftSettings(
          Duration.ofMillis(300),
          Duration.ofMillis(600),
          0,
          2_048,
          UpkeepSettings.standard().withSnapshotEntries(40));

  private static final MachineLimits LONE_LIMITS = new MachineLimits(100, 24, 30, 2, 0, 1_000);

  private final String clusterId;
  private final Function<String, Path> directories;
  private final Supplier<HostedMachine> machines;
  private final RaftSettings settings;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, RaftNode> nodes = new ConcurrentSkipListMap<>();
  private final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
  private final Map<String, Member> newcomers = new ConcurrentHashMap<>();
  private final Map<String, Membership> memberships = new ConcurrentHashMap<>();
  private final Collection<String> readReplicas = new ConcurrentLinkedQueue<>();
  private volatile String corrupted = "";
  private volatile long heldFrom;
  private final Collection<String> halts;

  public InProcessCluster(Path directory, RaftSettings settings) throws IOException {
    this(directory, settings, settings, List.of("n1", "n2", "n3"));
  }

  /**
   * For long election timeouts, where a split vote would leave the cluster without a leader: only
   * n1 is a candidate in the first election, and it starts when its voters are running.
   */
  public static InProcessCluster withOneCandidate(Path directory, RaftSettings settings) {
    InProcessCluster cluster =
        new InProcessCluster(
            directory, settings, settings.withFullFirstTimeout(), List.of("n2", "n3"));
    cluster.start("n1");
    return cluster;
  }

  private InProcessCluster(
      Path directory, RaftSettings settings, RaftSettings initial, List<String> started) {
    clusterId = "test";
    directories = directory::resolve;
    machines = () -> new HostedTrading(MachineLimits.standard());
    halts = new ConcurrentLinkedQueue<>();
    this.settings = settings;
    for (String id : List.of("n1", "n2", "n3")) {
      members.add(member(id));
    }
    for (String id : started) {
      start(id, initial);
    }
  }

  private InProcessCluster(
      Path data, Collection<String> halts, RaftSettings settings, HostedMachine machine) {
    ExitUtils.disableSystemExit();
    clusterId = LONE_CLUSTER;
    directories = id -> data;
    machines = () -> machine;
    this.halts = halts;
    this.settings = settings;
    members.add(member(LONE_ID));
    start(LONE_ID);
    leader();
  }

  /** A cluster of one node on this data directory, once it leads. */
  public static InProcessCluster lone(Path data) {
    return lone(data, new ConcurrentLinkedQueue<>());
  }

  /** With halts that can be seen although the node does not start. */
  static InProcessCluster lone(Path data, Collection<String> halts) {
    return new InProcessCluster(data, halts, LONE_SETTINGS, new HostedTrading(LONE_LIMITS));
  }

  public static InProcessCluster lone(Path data, RaftSettings settings, HostedMachine machine) {
    return new InProcessCluster(data, new ConcurrentLinkedQueue<>(), settings, machine);
  }

  /** The node of a cluster of one. */
  public RaftNode only() {
    return Iterables.getOnlyElement(nodes.values());
  }

  /** Puts operations into a lone node's log, as an entry of their own. */
  public EntryResult submit(long stampMillis, Operation... operations) throws Exception {
    return submit(new Entry(0, 0, LONE_ID, stampMillis, List.of(), List.of(operations)));
  }

  /** Puts the entry's content into the log; index and term are the engine's. */
  public EntryResult submit(Entry entry) throws Exception {
    long rowForm;
    try (StateView view = only().machine().view()) {
      rowForm = Math.max(Rows.formOf(view), entry.rowForm());
    }
    return submit(EntryEncoder.encode(entry, rowForm)).get(PATIENCE.toSeconds(), SECONDS);
  }

  CompletableFuture<EntryResult> submit(LogEntry entry) {
    return PresentTerm.submit(only().machine(), entry);
  }

  /** What the node holds, once it has applied the entry. */
  StateView viewAt(long index) throws Exception {
    only().machine().whenApplied(index).get(PATIENCE.toSeconds(), SECONDS);
    return only().machine().view();
  }

  public static RaftServer.Division division(RaftNode node) throws IOException {
    return node.division();
  }

  public static Member member(String id) {
    return new Member(
        id, new Member.Address("127.0.0.1", FreePorts.next()), new Member.Address("127.0.0.1", 1));
  }

  /** Starts a node that is no member. */
  public Member startNewcomer(String id) {
    newcomers.put(id, member(id));
    start(id);
    return newcomers.get(id);
  }

  /** Starts a read replica that the leader does not know yet. */
  public Member startReadReplica(String id) {
    readReplicas.add(id);
    return startNewcomer(id);
  }

  public void start(String id) {
    start(id, settings);
  }

  private void start(String id, RaftSettings nodeSettings) {
    try {
      RaftNode node =
          new RaftNode(
              directories.apply(id),
              memberships.compute(id, (same, earlier) -> membership(id)),
              nodeSettings,
              StoreOptions.standard(),
              machines.get(),
              (code, reason, cause) -> halts.add(id + ": " + code + " " + reason + " " + cause),
              entry -> onItsWay(id, entry));
      // What the service ports of real nodes carry.
      node.machine()
          .onLeaderLost(
              loss -> List.copyOf(nodes.values()).forEach(n -> n.machine().leaderLostBy(loss)));
      nodes.put(id, node);
      node.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Membership membership(String id) {
    if (readReplicas.contains(id)) {
      return Membership.ofReadReplica(clusterId, newcomers.get(id), members);
    }
    return newcomers.containsKey(id)
        ? Membership.ofNewcomer(clusterId, newcomers.get(id), members)
        : new Membership(clusterId, id, members);
  }

  /** From now on the node's machine gets other money than the log says. */
  public void corrupt(String id) {
    corrupted = id;
  }

  /** From its next entry on the node's apply thread stands still, until it is released. */
  public void hold(String id) {
    held.put(id, new CountDownLatch(1));
  }

  /** The same from this log index on. */
  public void holdFrom(String id, long index) {
    heldFrom = index;
    hold(id);
  }

  public void release(String id) {
    heldFrom = 0;
    held.remove(id).countDown();
  }

  private Entry onItsWay(String id, Entry entry) {
    CountDownLatch released = held.get(id);
    if (released != null && entry.index() >= heldFrom) {
      try {
        released.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException("interrupted while held", e);
      }
    }
    return id.equals(corrupted) ? corrupt(entry) : entry;
  }

  private static Entry corrupt(Entry entry) {
    List<Operation> operations = new ArrayList<>();
    for (Operation operation : entry.operations()) {
      operations.add(
          operation instanceof Operation.RequestCommand request
              ? new Operation.RequestCommand(
                  request.requestId(),
                  request.caller(),
                  corrupt((io.rialto.node.machine.trading.Command) request.command()))
              : operation);
    }
    return new Entry(
        entry.index(),
        entry.term(),
        entry.server(),
        entry.stampMillis(),
        Quote.in(entry),
        operations);
  }

  private static io.rialto.node.machine.trading.Command corrupt(
      io.rialto.node.machine.trading.Command command) {
    return new io.rialto.node.machine.trading.Command(
        command.kind(),
        command.user(),
        command.symbol(),
        command.amountCents() + 1,
        command.filename(),
        command.number());
  }

  /** Puts what all nodes have after the entry into the log, as their reporters do. */
  public void reportHashes(long index) throws Exception {
    awaitAgreementAt(submitHashes(index));
  }

  /** The same without waiting for the other nodes; returns the index of the reports. */
  long submitHashes(long index) throws Exception {
    RaftNode leader = nodes.get(leader());
    LogEntry.Builder reports = entry(leader);
    nodes.forEach(
        (id, node) ->
            reports
                .addHashReportsBuilder()
                .setNodeId(id)
                .setLogIndex(index)
                .setHash(ByteString.copyFrom(node.monitor().hashAt(index))));
    return PresentTerm.submit(leader.machine(), reports.build()).get(20, SECONDS).index();
  }

  public void stop(String id) {
    try {
      nodes.remove(id).close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Membership membershipOf(String id) {
    return memberships.get(id);
  }

  public Path directoryOf(String id) {
    return directories.apply(id);
  }

  public RaftNode node(String id) {
    return nodes.get(id);
  }

  public Collection<String> ids() {
    return nodes.keySet();
  }

  public Collection<RaftNode> running() {
    return nodes.values();
  }

  /** What the nodes would have halted for. */
  public Collection<String> halts() {
    return halts;
  }

  public String leader() {
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .until(
            () ->
                nodes.entrySet().stream()
                    .filter(entry -> entry.getValue().machine().leadership().leading())
                    .map(Map.Entry::getKey)
                    .findAny()
                    .orElse(""),
            id -> !id.isEmpty());
  }

  public String follower() {
    String leader = leader();
    return nodes.keySet().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  /**
   * Adds a dollar to the user's cash through whoever leads; sent again under its id until it is
   * acknowledged.
   */
  public EntryResult add(String user, String requestId) {
    return await()
        .atMost(PATIENCE)
        .ignoreException(java.util.concurrent.ExecutionException.class)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              RaftNode leader = nodes.get(leader());
              return PresentTerm.submit(leader.machine(), addition(leader, user, requestId))
                  .get(20, SECONDS);
            },
            result -> result != null);
  }

  public static LogEntry addition(RaftNode leader, String user, String requestId) {
    Command command =
        Command.newBuilder().setKind(CommandKind.ADD).setUser(user).setAmountCents(100).build();
    return entry(leader)
        .addOperations(
            LoggedOperation.newBuilder()
                .setRequestCommand(
                    RequestCommand.newBuilder().setRequestId(requestId).setCommand(command)))
        .build();
  }

  private static LogEntry.Builder entry(RaftNode leader) {
    return LogEntry.newBuilder()
        .setFormatVersion(1)
        .setServer(leader.machine().leadership().leaderId())
        .setStampMillis(System.currentTimeMillis());
  }

  /**
   * Waits until all nodes have applied the entry, with a tick now and then as a real leader writes
   * them. Needed before the first leader is lost: Ratis does not count the vote of a node whose log
   * is empty.
   */
  public void awaitAgreementAt(long index) {
    for (RaftNode node : nodes.values()) {
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(50))
          .until(
              () -> {
                tick();
                return node.machine().withMachine(Chassis::applied).index() >= index;
              });
    }
  }

  public void tick() {
    for (RaftNode node : nodes.values()) {
      if (node.machine().leadership().leading()) {
        PresentTerm.submit(node.machine(), entry(node).build());
      }
    }
  }

  /** All at once, since each engine waits for seconds until its connections have been quiet. */
  @Override
  public void close() {
    nodes.keySet().stream()
        .map(id -> CompletableFuture.runAsync(() -> stop(id), stop -> new Thread(stop).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }
}
