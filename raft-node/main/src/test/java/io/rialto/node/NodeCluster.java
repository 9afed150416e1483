package io.rialto.node;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ObjectArrays;
import com.google.common.util.concurrent.Futures;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.rialto.node.directory.Identity;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.RepairOptions;
import io.rialto.node.repair.Restart;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.ManifestLimit;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.util.ExitUtils;
import picocli.CommandLine;

/**
 * Whole {@link Node}s in this JVM, on loopback, each with its directory below one folder. A halt or
 * a request to restart is only recorded: the node runs on until the test stops it.
 */
public final class NodeCluster implements AutoCloseable {
  /** What the nodes would have halted for. */
  public final Collection<String> halts = new ConcurrentLinkedQueue<>();

  /** The entries that any node has applied. */
  public final Collection<Entry> applied = new ConcurrentLinkedQueue<>();

  /** The purpose of the first restart that a node has asked for, by id. Its next start gets it. */
  public final Map<String, String> restarts = new ConcurrentHashMap<>();

  /** Runs on the apply thread of the node with that id. */
  volatile BiConsumer<String, Entry> beforeApply = (id, entry) -> {};

  private final Path directory;
  private final List<Member> members;
  private final List<String> options = new ArrayList<>();
  private final Map<String, Running> nodes = new ConcurrentHashMap<>();
  private final Map<String, Member> moved = new ConcurrentHashMap<>();
  private final Map<String, String> moveOptions = new ConcurrentHashMap<>();
  private UnaryOperator<String> edit = UnaryOperator.identity();
  private UnaryOperator<StoreOptions> store = UnaryOperator.identity();
  private UnaryOperator<Transport> serving = UnaryOperator.identity();
  private String clusterId = "test";
  private Transport transport = Transport.plainText();

  private record Running(Node node, FutureTask<Void> start, ManagedChannel channel) {}

  private record RecordedRestart(Optional<String> purpose, Consumer<String> asked)
      implements Restart {
    @Override
    public void now(String next) {
      asked.accept(next);
    }
  }

  /** Starts no node yet. */
  public NodeCluster(Path directory, String... ids) {
    ExitUtils.disableSystemExit();
    this.directory = directory;
    members = Stream.of(ids).map(id -> new Member(id, address(), address())).toList();
  }

  /**
   * A cluster of the node whose data this is, and of others with their directories beside it. Each
   * directory has its node's id as its name.
   */
  public static NodeCluster of(Path data, String... otherIds)
      throws IOException, Identity.ForeignDirectoryException {
    Identity identity = Identity.in(data).orElseThrow();
    assertThat(data).hasFileName(identity.nodeId());
    NodeCluster cluster =
        new NodeCluster(data.getParent(), ObjectArrays.concat(identity.nodeId(), otherIds));
    cluster.clusterId = identity.clusterId();
    return cluster;
  }

  private static Member.Address address() {
    return new Member.Address("127.0.0.1", FreePorts.next());
  }

  /** Adds options of {@code rialto node} to every later start. */
  public void addOptions(String... more) {
    options.addAll(List.of(more));
  }

  /** Rewrites each option of every later start. */
  public void editOptions(UnaryOperator<String> next) {
    edit = next;
  }

  /** Gives the node new addresses, at which its later starts run with {@code --move-to}. */
  public Member moveTo(String id) {
    Member target = new Member(id, address(), address());
    moved.put(id, target);
    moveOptions.put(id, "--move-to=" + target.addresses());
    return target;
  }

  /** Its later starts have the first command line again. */
  public void forgetMoveOption(String id) {
    moveOptions.remove(id);
  }

  /** From every later start on, each flush and each compaction begins a new MANIFEST. */
  public void rollManifestsConstantly() {
    store = standard -> standard.withManifest(new ManifestLimit(1, 0));
  }

  /** All nodes, and this fixture's calls, use the certificates in the folder. */
  public void useTls(Path folder) throws IOException {
    transport = Transport.secured(NodeCertificates.of(new TlsFolder(folder)));
    addOptions("--tls=" + folder);
  }

  /** From every later start on, the nodes treat callers on loopback as those of other hosts. */
  public void treatLoopbackAsRemote() {
    serving = own -> own.trusting(_ -> false);
  }

  public void startAll() {
    members.forEach(member -> start(member.id()));
  }

  public void start(String id) {
    start(id, trading());
  }

  /** Empty nodes wait for each other, so only the call for the last member waits for the starts. */
  public void start(String id, HostedMachine machine) {
    open(id, machine);
    launch(id);
    if (nodes.size() == members.size()) {
      nodes.keySet().forEach(this::awaitStart);
    }
  }

  public void open(String id) {
    open(id, trading());
  }

  private void open(String id, HostedMachine machine) {
    FailStop failStop =
        (code, reason, cause) -> halts.add(id + ": " + code + " " + reason + " " + cause);
    Restart restart =
        new RecordedRestart(
            Optional.ofNullable(restarts.remove(id)), purpose -> restarts.putIfAbsent(id, purpose));
    try {
      Node node = Node.open(config(id, machine), failStop, restart);
      FutureTask<Void> start =
          new FutureTask<>(
              () -> {
                node.start();
                return null;
              });
      nodes.put(id, new Running(node, start, transport.to(endpoint(id)).build()));
    } catch (StartException | InterruptedException e) {
      throw new IllegalStateException(id + " cannot be opened", e);
    }
  }

  /** Starts an open node in the background. */
  public void launch(String id) {
    new Thread(nodes.get(id).start(), "start-" + id).start();
  }

  public void awaitStart(String id) {
    Future<Void> start = nodes.get(id).start();
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .until(start::isDone);
    Futures.getUnchecked(start);
  }

  private static HostedMachine trading() {
    return new HostedTrading(MachineLimits.standard());
  }

  private NodeConfig config(String id, HostedMachine machine) {
    String all =
        members.stream()
            .map(member -> member.id() + "=" + member.raft() + "/" + member.service())
            .collect(Collectors.joining(","));
    Stream<String> own =
        Stream.of(
            "--id=" + id,
            "--data=" + directoryOf(id),
            "--cluster-id=" + clusterId,
            "--members=" + all,
            "--bootstrap",
            "--disk-free-percent-min=0");
    return config(
        Stream.of(own, options.stream(), Stream.ofNullable(moveOptions.get(id)))
            .flatMap(arguments -> arguments)
            .map(edit),
        machine,
        new NodeHooks(
            entry -> {
              beforeApply.accept(id, entry);
              applied.add(entry);
              return entry;
            },
            RaftPort.PLAIN,
            serving,
            store));
  }

  /** From the options of {@code rialto node}. */
  public static NodeConfig config(
      Stream<String> arguments, HostedMachine machine, NodeHooks hooks) {
    NodeOptions node = new NodeOptions();
    RepairOptions repair = new RepairOptions();
    new CommandLine(node).addMixin("repair", repair).parseArgs(arguments.toArray(String[]::new));
    node.check();
    repair.check();
    return new NodeConfig(node, repair, Applications.of(machine), hooks);
  }

  public String clusterId() {
    return clusterId;
  }

  public List<Member> members() {
    return members;
  }

  public Path directoryOf(String id) {
    return directory.resolve(id);
  }

  public RaftNode node(String id) {
    return nodes.get(id).node().raft();
  }

  public Ingress ingress(String id) {
    return nodes.get(id).node().ingress();
  }

  public String endpoint(String id) {
    return Stream.concat(moved.values().stream(), members.stream())
        .filter(member -> member.id().equals(id))
        .findFirst()
        .orElseThrow()
        .service()
        .toString();
  }

  /** To the client port; it is closed when the node stops. */
  public Channel channel(String id) {
    return nodes.get(id).channel();
  }

  public void awaitReady() {
    for (String id : nodes.keySet()) {
      awaitStart(id);
      await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> node(id).monitor().ready());
    }
  }

  public String leader() {
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .until(
            () ->
                nodes.keySet().stream()
                    .filter(id -> node(id).machine().leadership().leading())
                    .findAny()
                    .orElse(""),
            id -> !id.isEmpty());
  }

  public CompletableFuture<Long> upgrade() {
    String leader = leader();
    return ingress(leader).upgradeRows(node(leader).machine().leadership().term(), "");
  }

  public TradingGrpc.TradingFutureStub futures(String id) {
    return TradingGrpc.newFutureStub(channel(id)).withDeadlineAfter(PATIENCE.toSeconds(), SECONDS);
  }

  /** Sends it under one request id until the log has answered. */
  public Reply execute(Command command) {
    ExecuteRequest request =
        ExecuteRequest.newBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setCommand(command)
            .build();
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(() -> futures(leader()).execute(request).get(), reply -> reply.getLogIndex() > 0);
  }

  public NodeStatus status(String id) {
    return ClusterGrpc.newBlockingStub(channel(id))
        .withDeadlineAfter(PATIENCE.toSeconds(), SECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  public void stop(String id) {
    Running running = nodes.remove(id);
    running.channel().shutdownNow();
    running.node().close();
  }

  /** All at once, since each waits until its connections have been quiet. */
  public void stopAll() {
    List.copyOf(nodes.keySet()).stream()
        .map(id -> CompletableFuture.runAsync(() -> stop(id), stop -> new Thread(stop).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Override
  public void close() {
    stopAll();
  }
}
