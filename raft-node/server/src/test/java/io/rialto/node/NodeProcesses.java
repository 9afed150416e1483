package io.rialto.node;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Three nodes as processes of their own, started from the classes under test. */
final class NodeProcesses implements AutoCloseable {
  /** Cold programs on a slow and busy machine. */
  static final Duration PATIENCE = Duration.ofSeconds(120);

  static final List<String> IDS = List.of("n1", "n2", "n3");

  private record Ports(int raft, int service, int health) {}

  static final Function<String, Map<String, String>> NO_ENVIRONMENT = node -> Map.of();

  private static final Duration CALL_MAX = Duration.ofSeconds(30);

  /** What makes a start cheap; the root pom sets it. */
  private static final List<String> JVM_OPTIONS =
      Pattern.compile("\\S+")
          .matcher(System.getenv().getOrDefault("RIALTO_CLUSTER_JVM_OPTIONS", ""))
          .results()
          .map(MatchResult::group)
          .toList();

  private final Path directory;
  private final Function<String, Map<String, String>> environment;
  private final List<String> options;
  private List<String> memberIds = IDS;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Ports> ports = new TreeMap<>();
  private final Map<String, Process> processes = new TreeMap<>();

  /**
   * @param directory the nodes' data, each below its id, and what they print
   * @param environment what a node's process finds in its environment besides ours
   * @param options further options of each node
   */
  NodeProcesses(
      Path directory, Function<String, Map<String, String>> environment, String... options)
      throws IOException {
    this.directory = directory;
    this.environment = environment;
    this.options = List.of(options);
    for (String id : IDS) {
      ports.put(id, new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next()));
    }
  }

  /** A new one below target, where a failure leaves what is needed to understand it. */
  static Path directory(String name) throws IOException {
    Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
    return Files.createTempDirectory(target, name + "-");
  }

  void startAll() throws IOException {
    for (String node : IDS) {
      start(node);
    }
  }

  /**
   * @param further options of this node
   */
  void start(String node, String... further) throws IOException {
    startFrom(NodeClasses.underTest(), node, further);
  }

  /** Starts a cluster of this one node. */
  void startAlone(String node, String... further) throws IOException {
    memberIds = List.of(node);
    start(node, further);
  }

  /** Applies to the nodes that are started from now on. */
  void setMembers(String... ids) {
    memberIds = List.of(ids);
  }

  /** Starts a node of the first release, with today's libraries. */
  void startReleased(String node) throws IOException {
    startFrom(NodeClasses.released(), node);
  }

  void startFrom(List<String> classes, String node, String... further) throws IOException {
    String members =
        memberIds.stream()
            .map(
                id ->
                    "%s=127.0.0.1:%d/127.0.0.1:%d"
                        .formatted(id, ports.get(id).raft(), ports.get(id).service()))
            .collect(Collectors.joining(","));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "@../../distribution/jvm/common.flags",
                "@../../distribution/jvm/server.flags"));
    command.addAll(JVM_OPTIONS);
    if (classes.stream().anyMatch(option -> option.startsWith("-XX:ArchiveClassesAtExit"))) {
      // A JVM records no class data archive under an agent, such as that of the coverage profile.
      command.removeIf(option -> option.startsWith("-javaagent:"));
    }
    command.addAll(classes);
    command.addAll(
        List.of(
            "--id=" + node,
            "--data=" + directory.resolve(node),
            "--members=" + members,
            "--health=127.0.0.1:" + ports.get(node).health(),
            "--bootstrap"));
    command.addAll(options);
    command.addAll(List.of(further));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment.apply(node));
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()));
    processes.put(node, builder.start());
  }

  Process process(String node) {
    return processes.get(node);
  }

  /** Fails with the node's output if its process has ended. */
  void requireRunning(String node) throws IOException {
    Process process = processes.get(node);
    if (!process.isAlive()) {
      throw new AssertionError(
          node + " exited with " + process.exitValue() + ":\n" + Files.readString(log(node)));
    }
  }

  /** Where a node serves everybody. */
  String serviceAddress(String node) {
    return "127.0.0.1:" + ports.get(node).service();
  }

  /** What all of a node's processes printed. */
  Path log(String node) {
    return directory.resolve(node + ".log");
  }

  /** What a node says of its health, each in its way. */
  record HealthAnswers(HttpResponse<String> live, HttpResponse<String> ready, ServingStatus grpc) {}

  HealthAnswers health(String node) throws IOException, InterruptedException {
    ManagedChannel channel = channel(node);
    try {
      ServingStatus grpc =
          HealthGrpc.newBlockingStub(channel)
              .withDeadlineAfter(CALL_MAX.toSeconds(), TimeUnit.SECONDS)
              .check(HealthCheckRequest.getDefaultInstance())
              .getStatus();
      return new HealthAnswers(get(node, "live"), get(node, "ready"), grpc);
    } finally {
      channel.shutdownNow();
    }
  }

  /** Why a node is not ready; empty if it is, or if it does not answer yet. */
  String readyReasons(String node) throws IOException, InterruptedException {
    try {
      HttpResponse<String> ready = get(node, "ready");
      return ready.statusCode() == 200 ? "" : ready.body();
    } catch (ConnectException notYet) {
      return "";
    }
  }

  HttpResponse<String> get(String node, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + ports.get(node).health() + "/" + path);
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(CALL_MAX).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** The node that leads, as the nodes say. */
  String leader() {
    return await()
        .atMost(PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .until(() -> status("n1").getLeaderId(), id -> !id.isEmpty());
  }

  /** Ends a node's leadership. The successor is named: an election may pick the same node again. */
  void handOver(String from, String to) {
    TransferLeadershipRequest order = TransferLeadershipRequest.newBuilder().setNodeId(to).build();
    await()
        .atMost(PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .until(
            () -> {
              if (leader().equals(from)) {
                ask(from, calls -> calls.transferLeadership(order));
              }
              return !leader().equals(from);
            });
  }

  NodeStatus status(String node) {
    return ask(node, calls -> calls.status(StatusRequest.getDefaultInstance()));
  }

  /** Asks a node about itself, or orders something of it. */
  <R> R ask(String node, Function<ClusterGrpc.ClusterBlockingStub, R> question) {
    ManagedChannel channel = channel(node);
    try {
      return question.apply(
          ClusterGrpc.newBlockingStub(channel)
              .withDeadlineAfter(CALL_MAX.toSeconds(), TimeUnit.SECONDS));
    } finally {
      channel.shutdownNow();
    }
  }

  /** Waits until all nodes have applied what one of them has now, and hold the same then. */
  void awaitSameHash() {
    long index = status(leader()).getAppliedLogIndex();
    StatusRequest atIndex = StatusRequest.newBuilder().setHashAtLogIndex(index).build();
    await()
        .atMost(PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .until(
            () -> IDS.stream().map(node -> ask(node, calls -> calls.status(atIndex).getHashAt())),
            hashes -> {
              List<ByteString> distinct = hashes.distinct().toList();
              return distinct.size() == 1 && !distinct.get(0).isEmpty();
            });
  }

  /** To a node's public port; to be shut down. */
  ManagedChannel channel(String node) {
    return NettyChannelBuilder.forAddress("127.0.0.1", ports.get(node).service())
        .usePlaintext()
        .build();
  }

  /**
   * Sends one command to a node, which passes it on to the leader; again under its id until it is
   * acknowledged.
   */
  void awaitAdded(String node, String requestId) {
    ManagedChannel channel = channel(node);
    try {
      await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ofMillis(20))
          .pollInterval(Duration.ofMillis(200))
          .ignoreException(StatusRuntimeException.class)
          .until(() -> add(channel, requestId).getCode() == ResultCode.OK);
    } finally {
      channel.shutdownNow();
    }
  }

  /** What a strict read says that the user has whom {@link #awaitAdded} gives money. */
  long awaitCashCents(String node) {
    ManagedChannel channel = channel(node);
    try {
      return await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ofMillis(20))
          .pollInterval(Duration.ofMillis(200))
          .ignoreException(StatusRuntimeException.class)
          .until(
              () ->
                  TradingGrpc.newBlockingStub(channel)
                      .withDeadlineAfter(CALL_MAX.toSeconds(), TimeUnit.SECONDS)
                      .summary(SummaryRequest.newBuilder().setUser("alice").build()),
              reply -> reply.getCode().getNumber() < ResultCode.NOT_LEADER_VALUE)
          .getSummary()
          .getCashCents();
    } finally {
      channel.shutdownNow();
    }
  }

  private static Reply add(ManagedChannel channel, String requestId) {
    Command command =
        Command.newBuilder().setKind(CommandKind.ADD).setUser("alice").setAmountCents(100).build();
    return TradingGrpc.newBlockingStub(channel)
        .withDeadlineAfter(CALL_MAX.toSeconds(), TimeUnit.SECONDS)
        .execute(ExecuteRequest.newBuilder().setRequestId(requestId).setCommand(command).build());
  }

  @Override
  public void close() {

    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
