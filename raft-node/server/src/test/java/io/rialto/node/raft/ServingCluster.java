package io.rialto.node.raft;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.rialto.node.Adapters;
import io.rialto.node.FreePorts;
import io.rialto.node.bootstrap.Bootstrap;
import io.rialto.node.host.HostReader;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.ingress.IngressOptions;
import io.rialto.node.ingress.admin.ClusterService;
import io.rialto.node.ingress.admin.MembershipService;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.NodeClock;
import io.rialto.node.ops.Transport;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.TradingOptions;
import io.rialto.node.trading.quotes.QuoteKeys;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.ratis.util.ExitUtils;

/** Real nodes with their public ports in one process. */
public final class ServingCluster implements AutoCloseable {
  /** What the nodes would have halted for. */
  public final Collection<String> halts = new ConcurrentLinkedQueue<>();

  /** The entries that any node has applied. */
  public final Collection<Entry> applied = new ConcurrentLinkedQueue<>();

  private final Path directory;
  private final Transport transport;
  private final List<String> quoteProxies;
  private final QuoteKeys quoteKeys;
  private final List<Member> members;
  private final Map<String, Running> nodes = new ConcurrentHashMap<>();

  private record Running(
      RaftNode node,
      Ingress ingress,
      Bootstrap bootstrap,
      MembershipService joins,
      ManagedChannel channel) {}

  public ServingCluster(Path directory, String... ids) {
    this(directory, Transport.plainText(), List.of(), QuoteKeys.none(), ids);
  }

  /** The transport is that of the public ports. */
  public ServingCluster(
      Path directory,
      Transport transport,
      List<String> quoteProxies,
      QuoteKeys quoteKeys,
      String... ids) {
    this.transport = transport;
    this.quoteProxies = quoteProxies;
    this.quoteKeys = quoteKeys;
    ExitUtils.disableSystemExit();
    this.directory = directory;
    members = Stream.of(ids).map(id -> new Member(id, address(), address())).toList();
  }

  private static Member.Address address() {
    return new Member.Address("127.0.0.1", FreePorts.next());
  }

  /**
   * Starts a node.
   *
   * @param first entries that a lone node puts into its log before its sequencer starts
   */
  public void start(String id, HostedMachine machine, LogEntry... first) throws IOException {
    Membership membership = new Membership("test", id, members);
    FailStop failStop = (code, reason, cause) -> halts.add(id + ": " + code + " " + reason);
    RaftNode node =
        new RaftNode(
            directory.resolve(id),
            membership,
            RaftSettings.standard(),
            StoreOptions.standard(),
            machine,
            failStop,
            entry -> {
              applied.add(entry);
              return entry;
            });
    transport.trackMembers(membership, quoteProxies);
    Bootstrap bootstrap = new Bootstrap(membership, Set.of(), transport);
    TradingOptions trading = new TradingOptions(quoteProxies, quoteKeys, SymbolRules.COURSE);
    IngressOptions options =
        new IngressOptions(
            id,
            new InetSocketAddress("127.0.0.1", membership.self().service().port()),
            membership.endpoints(),
            NodeClock.SYSTEM,
            0,
            transport,
            Optional.empty(),
            directory.resolve(id));
    ClusterService status =
        new ClusterService(node, membership, bootstrap, () -> null, new HostReader(directory));
    MembershipService joins =
        new MembershipService(node, membership, transport, quoteProxies, Optional.empty());
    Ingress ingress =
        new Ingress(
            node.machine(),
            Adapters.of(node.machine(), options, trading),
            options,
            node.leader()::stepDown,
            failStop,
            List.of(status, joins));
    status.serves(ingress);
    node.start();
    for (LogEntry entry : first) {
      await().atMost(PATIENCE).until(() -> node.machine().leadership().leading());
      node.machine().submit(entry).join();
    }
    ManagedChannel channel = transport.to("127.0.0.1:" + ingress.start()).build();
    nodes.put(id, new Running(node, ingress, bootstrap, joins, channel));
  }

  public RaftNode node(String id) {
    return nodes.get(id).node();
  }

  public Ingress ingress(String id) {
    return nodes.get(id).ingress();
  }

  public String endpoint(String id) {
    return nodes.get(id).channel().authority();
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
    return nodes.get(leader()).ingress().upgradeRows();
  }

  public TradingGrpc.TradingFutureStub futures(String id) {
    return TradingGrpc.newFutureStub(nodes.get(id).channel())
        .withDeadlineAfter(PATIENCE.toSeconds(), SECONDS);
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
    return ClusterGrpc.newBlockingStub(nodes.get(id).channel())
        .withDeadlineAfter(PATIENCE.toSeconds(), SECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  public void stop(String id) {
    Running running = nodes.remove(id);
    running.channel().shutdownNow();
    running.bootstrap().close();
    running.ingress().close();
    running.joins().close();
    try {
      running.node().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
