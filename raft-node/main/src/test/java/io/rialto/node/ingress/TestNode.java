package io.rialto.node.ingress;

import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.node.Applications;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.ApplicationOptions;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.raft.LocalMachine;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.quotes.ScriptedQuoteProxy;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.SetSymbolsRequest;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.log.ClusterLife;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An ingress on a port, over a machine of its own, with a scripted quote proxy, and a caller. */
public final class TestNode implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofSeconds(60);
  static final long HEAP_BYTES = 512L << 20;

  public final LocalMachine machine;
  public final ScriptedQuoteProxy proxy = new ScriptedQuoteProxy("key1");
  public final Collection<String> halts = new ConcurrentLinkedQueue<>();
  public final AtomicInteger stepDowns = new AtomicInteger();
  public final Ingress ingress;
  public final String endpoint;
  public final ManagedChannel channel;

  /** A node that leads. */
  public TestNode() {
    this("n1", new ConcurrentHashMap<>());
  }

  /**
   * @param endpoints of all nodes; this one's is added
   */
  public TestNode(String nodeId, Map<String, String> endpoints) {
    this(nodeId, endpoints, NodeClock.SYSTEM);
  }

  public TestNode(String nodeId, Map<String, String> endpoints, NodeClock clock) {
    this(nodeId, endpoints, clock, List.of());
  }

  /**
   * @param restored entries that its state held before anything else of it began
   */
  public TestNode(
      String nodeId,
      Map<String, String> endpoints,
      NodeClock clock,
      Collection<LogEntry> restored) {
    this(nodeId, endpoints, clock, restored, 0);
  }

  /**
   * @param recoveredFor the life of the cluster for which its data was recovered
   */
  public TestNode(
      String nodeId,
      Map<String, String> endpoints,
      NodeClock clock,
      Collection<LogEntry> restored,
      long recoveredFor) {
    this(new LocalMachine(nodeId), nodeId, endpoints, clock, restored, recoveredFor, HEAP_BYTES);
  }

  /** A node that leads, with another machine. */
  public TestNode(HostedMachine blueprint, Collection<LogEntry> restored) {
    this(blueprint, new ConcurrentHashMap<>(), restored);
  }

  public TestNode(
      HostedMachine blueprint, Map<String, String> endpoints, Collection<LogEntry> restored) {
    this(
        new LocalMachine("n1", blueprint),
        "n1",
        endpoints,
        NodeClock.SYSTEM,
        restored,
        0,
        HEAP_BYTES);
  }

  public TestNode(HostedMachine blueprint, NodeClock clock) {
    this(
        new LocalMachine("n1", blueprint),
        "n1",
        new ConcurrentHashMap<>(),
        clock,
        List.of(),
        0,
        HEAP_BYTES);
  }

  /** A node that leads, and takes its heap to be of this size. */
  public static TestNode withHeap(long bytes) {
    return new TestNode(
        new LocalMachine("n1"),
        "n1",
        new ConcurrentHashMap<>(),
        NodeClock.SYSTEM,
        List.of(),
        0,
        bytes);
  }

  private TestNode(
      LocalMachine machine,
      String nodeId,
      Map<String, String> endpoints,
      NodeClock clock,
      Collection<LogEntry> restored,
      long recoveredFor,
      long heapBytes) {
    this.machine = machine;
    restored.forEach(entry -> machine.submit(entry).join());
    boolean raisesAlone = endpoints.isEmpty() && machine.standing().isOutdated();
    try {
      Path keys = Files.createTempFile("quote-keys", ".txt");
      proxy.writeKeys(keys);
      ApplicationOptions trading =
          new ApplicationOptions(List.of(proxy.endpoint()), Optional.of(keys), SymbolRules.COURSE);
      IngressOptions options =
          new IngressOptions(
              nodeId,
              new InetSocketAddress("127.0.0.1", 0),
              endpoints,
              clock,
              recoveredFor,
              heapBytes);

      ApplicationAdapter adapter =
          Applications.of(machine.blueprint()).open(machine, options, trading);
      Files.delete(keys);
      ingress =
          new Ingress(
              machine,
              adapter,
              options,
              stepDowns::incrementAndGet,
              (code, reason, cause) -> halts.add(code + " " + reason + " " + cause),
              List.of());
      endpoint = "127.0.0.1:" + ingress.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    endpoints.put(nodeId, endpoint);
    channel = NettyChannelBuilder.forTarget(endpoint).usePlaintext().build();
    if (raisesAlone) {
      awaitServing();
    }
  }

  public void awaitServing() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .ignoreExceptions()
        .until(() -> ingress.sequencer().barrier().get() == null);
  }

  /** Authentication must be disabled. */
  public void switchToExchangeSymbols() {
    ClusterGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .setSymbols(SetSymbolsRequest.newBuilder().setSymbols(Symbols.EXCHANGE).build());
  }

  /** As in its status. */
  public QuoteFigures quoteFigures() {
    NodeStatus.Builder status = NodeStatus.newBuilder();
    ingress.adapter().describe(machine.standing(), status);
    return status.getQuotes();
  }

  public CompletableFuture<Long> upgrade() {
    return upgrade("");
  }

  /** The same, accepting an incompatible schema in the jar with this digest. */
  public CompletableFuture<Long> upgrade(String acceptedDigest) {
    return ingress.upgradeRows(machine.leadership().term(), acceptedDigest);
  }

  public TradingGrpc.TradingBlockingStub calls() {
    return TradingGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  public TradingGrpc.TradingFutureStub futures() {
    return TradingGrpc.newFutureStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** A new session with a stream of its own. */
  public TestStream openStream() {
    long session = calls().openSession(OpenSessionRequest.getDefaultInstance()).getSession();
    return new TestStream(channel, session);
  }

  public Reply execute(Command command) {
    return calls().execute(ExecuteRequest.newBuilder().setCommand(command).build());
  }

  public static Command add(String user, long cents) {
    return Command.newBuilder()
        .setKind(CommandKind.ADD)
        .setUser(user)
        .setAmountCents(cents)
        .build();
  }

  public static Command quote(String user, String symbol) {
    return Command.newBuilder().setKind(CommandKind.QUOTE).setUser(user).setSymbol(symbol).build();
  }

  public static Command buy(String user, String symbol, long cents) {
    return Command.newBuilder()
        .setKind(CommandKind.BUY)
        .setUser(user)
        .setSymbol(symbol)
        .setAmountCents(cents)
        .build();
  }

  @Override
  public void close() {
    channel.shutdownNow();
    ingress.close();
    machine.close();
    proxy.close();
  }

  /** The first entry of a cluster in this storage format. */
  public static List<LogEntry> logOf(int format) {
    LogEntry.Builder first =
        LogEntry.newBuilder()
            .setFormatVersion(format - 3)
            .setFormatRevision(format == 7 ? Rows.REVISION : 0)
            .setRowForm(format > 5 ? format : 0)
            .setServer("n1")
            .setStampMillis(System.currentTimeMillis());
    if (format > 4) {
      first.setLife(ClusterLife.newBuilder().setId(77).setFirstSession(1L << 40));
    }
    return List.of(first.build());
  }

  /** As 0.4.0 would have written it. */
  public static List<LogEntry> inFormatNine(List<LogEntry> log) {
    return log.stream()
        .map(e -> e.toBuilder().setFormatVersion(6).setRowForm(Math.min(e.getRowForm(), 9)).build())
        .toList();
  }
}
