package io.rialto.admin.cluster;

import com.google.protobuf.ByteString;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks every node how it is. Thread-safe. */
public final class NodeStatuses implements AutoCloseable {

  /**
   * One round of questions. Every node is in one of the maps, by its id.
   *
   * @param failures why a node did not answer
   */
  public record Round(Map<String, NodeStatus> answers, Map<String, ConnectionFailure> failures) {

    /** Whether every node has failed permanently, so that asking again is of no use. */
    public boolean isHopeless() {
      return answers.isEmpty() && ConnectionFailure.arePermanent(failures, failures.keySet());
    }

    /** Fails with the reasons if it {@link #isHopeless}. */
    public Round requireConnectable() throws ClusterException {
      if (isHopeless()) {
        throw new ClusterException(ConnectionFailure.cannotConnect(failures));
      }
      return this;
    }

    /** The reasons in parentheses after a space, to end a message; empty if all nodes answered. */
    public String reasons() {
      return failures.isEmpty() ? "" : " (" + ConnectionFailure.describe(failures) + ")";
    }
  }

  private final ClusterFile cluster;
  private final RialtoClient client;

  /** Which cluster is meant. Without it, the answers of each round decide that. */
  private final Optional<ClusterCensus> discovered;

  private volatile ClusterCensus census = new ClusterCensus(Map.of(), List.of());

  public NodeStatuses(ClusterFile cluster) {
    this(cluster, Optional.empty());
  }

  NodeStatuses(ClusterFile cluster, Optional<ClusterCensus> discovered) {
    this.cluster = cluster;
    this.discovered = discovered;
    this.client = RialtoClient.connectFailFast(cluster.clientOptions());
  }

  /** The cluster that is meant, without processes, files or roles. */
  static ClusterFile clusterOf(ClusterCensus discovered, Path tls) {
    NodeStatus status = discovered.own().orElseThrow().head();
    List<ClusterFile.Node> nodes = nodesOf(status);
    return new ClusterFile(
        status.getClusterId(), null, nodes, null, null, tls == null ? null : tls.toString());
  }

  /**
   * The same, but a node that has answered only at another address than it advertises keeps that.
   */
  static ClusterFile clusterAsReached(ClusterCensus discovered, Path tls) {
    ClusterFile file = clusterOf(discovered, tls);
    Map<String, NodeStatus> answers = discovered.own().orElseThrow().nodes();
    for (ClusterFile.Node node : file.nodes()) {
      List<String> worked =
          answers.keySet().stream()
              .filter(at -> answers.get(at).getNodeId().equals(node.id()))
              .toList();
      if (!worked.isEmpty() && !worked.contains(node.endpoint())) {
        file =
            file.withNode(
                new ClusterFile.Node(node.id(), node.raftEndpoint(), worked.get(0), 0, null, null));
      }
    }
    return file;
  }

  /** The voters and read replicas that a node knows. */
  static List<ClusterFile.Node> nodesOf(NodeStatus status) {
    return Stream.concat(status.getMembersList().stream(), status.getReadReplicasList().stream())
        .map(NodeStatuses::nodeOf)
        .toList();
  }

  static boolean isReadReplica(String id, NodeStatus status) {
    return status.getReadReplicasList().stream().map(Member::getNodeId).anyMatch(id::equals);
  }

  private static ClusterFile.Node nodeOf(Member member) {
    return new ClusterFile.Node(
        member.getNodeId(), member.getRaftEndpoint(), member.getEndpoint(), 0, null, null);
  }

  /** What each node that answers says, by id. */
  public Map<String, NodeStatus> all() throws InterruptedException {
    return all(0);
  }

  /** The same, with the hash after a log index. */
  Map<String, NodeStatus> all(long hashAtLogIndex) throws InterruptedException {
    return ask(hashAtLogIndex).answers();
  }

  /** Asks every node once, and keeps why those that did not answer did not. */
  public Round ask() throws InterruptedException {
    return ask(0);
  }

  /** The same, with the hash after a log index. */
  Round ask(long hashAtLogIndex) throws InterruptedException {
    return ask(hashAtLogIndex, id -> true);
  }

  /** The same for some of the nodes. One of another cluster counts as failed. */
  Round ask(long hashAtLogIndex, Predicate<String> isAsked) throws InterruptedException {
    Map<ClusterFile.Node, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
    cluster.nodes().stream()
        .filter(node -> isAsked.test(node.id()))
        .forEach(node -> asked.put(node, client.status(node.endpoint(), hashAtLogIndex)));
    Map<String, NodeStatus> byEndpoint = new LinkedHashMap<>();
    Map<String, ConnectionFailure> failures = new TreeMap<>();
    long deadline = System.nanoTime() + ClusterLimits.STATUS_MAX.toNanos();
    for (ClusterFile.Node node : asked.keySet()) {
      Optional<NodeStatus> answer =
          await(asked.get(node), deadline, why -> failures.put(node.id(), why));
      if (answer.isPresent() && isFrom(node.id(), answer.get())) {
        byEndpoint.put(node.endpoint(), answer.get());
      } else {
        answer.ifPresent(other -> failures.put(node.id(), portTakenBy(other)));
      }
    }
    ClusterCensus now =
        discovered.orElseGet(() -> new ClusterCensus(byEndpoint, byEndpoint.keySet()));
    census = now;
    Map<String, NodeStatus> answers = new TreeMap<>();
    for (NodeStatus status : byEndpoint.values()) {
      if (now.isForeign(status)) {
        failures.put(status.getNodeId(), foreign(status));
      } else {
        answers.put(status.getNodeId(), status);
      }
    }
    return new Round(answers, failures);
  }

  /** The clusters by which the latest round was judged. */
  ClusterCensus census() {
    return census;
  }

  /** Fails if another node than this member answers at its address. */
  void requireOwn(String node) throws ClusterException, InterruptedException {
    if (of(node).isPresent()) {
      ConnectionFailure failure =
          ask(0, id -> discovered.isEmpty() || id.equals(node)).failures().get(node);
      Discovery.requireUnambiguous(census);
      if (failure != null && failure.kind() == ConnectionFailure.Kind.OTHER) {
        throw new ClusterException("nothing was sent to " + node + ": " + failure.reason());
      }
    }
  }

  private static ConnectionFailure foreign(NodeStatus other) {
    return new ConnectionFailure(
        ConnectionFailure.Kind.OTHER,
        "it belongs to another cluster ("
            + ClusterCensus.name(other.getClusterId(), Incarnations.of(other))
            + ")");
  }

  private static ConnectionFailure portTakenBy(NodeStatus other) {
    return new ConnectionFailure(
        ConnectionFailure.Kind.OTHER,
        "node " + other.getNodeId() + " of cluster " + other.getClusterId() + " has its port");
  }

  /**
   * Fails if nodes answer although the launcher has ended all processes that it knows: somebody
   * else has started them.
   */
  public static void requireNone(ClusterFile cluster)
      throws ClusterException, InterruptedException {
    if (cluster.nodes().stream().map(ClusterFile.Node::endpoint).allMatch(Ports::isFree)) {
      return;
    }
    try (NodeStatuses statuses = new NodeStatuses(cluster)) {
      Map<String, NodeStatus> answers = statuses.all();
      if (!answers.isEmpty()) {
        throw new ClusterException(
            String.join(", ", answers.keySet())
                + " still answer: they were started some other way. Stop them with: kill "
                + answers.values().stream()
                    .map(status -> Long.toString(status.getProcessId()))
                    .collect(Collectors.joining(" ")));
      }
    }
  }

  /** Another cluster's node may have the port of one that is down. */
  private boolean isFrom(String node, NodeStatus status) {
    return status.getNodeId().equals(node) && status.getClusterId().equals(cluster.clusterId());
  }

  /** What one node says, if it answers. */
  public Optional<NodeStatus> of(String node) throws InterruptedException {
    return await(
        client.status(cluster.node(node).endpoint(), 0),
        System.nanoTime() + ClusterLimits.STATUS_MAX.toNanos(),
        why -> {});
  }

  /** The node that leads and is ready for commands. */
  public Optional<String> readyLeader() throws InterruptedException {
    return readyLeader(all());
  }

  /** The same, asked again until some node says so; empty if none does in time. */
  public Optional<String> awaitReadyLeader(Duration patience) throws InterruptedException {
    return awaitReadyLeader(patience, leader -> true);
  }

  /** The same for a subcommand: it fails with each node's reason, at once if all are permanent. */
  String requireReadyLeader() throws ClusterException, InterruptedException {
    long deadline = System.nanoTime() + ClusterLimits.LEADER_MAX.toNanos();
    while (true) {
      Round round = ask().requireConnectable();
      Optional<String> leader = readyLeader(round.answers());
      if (leader.isPresent()) {
        Discovery.requireUnambiguous(census);
        return leader.get();
      }
      if (System.nanoTime() >= deadline) {
        throw new ClusterException(
            round.answers().isEmpty()
                ? ConnectionFailure.cannotConnect(round.failures())
                : "no node has said for "
                    + ClusterLimits.LEADER_MAX.toSeconds()
                    + " s that it leads"
                    + round.reasons());
      }
      TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
    }
  }

  /** The same, until it is another node than this one. */
  public Optional<String> awaitSuccessor(String former, Duration patience)
      throws InterruptedException {
    return awaitReadyLeader(patience, leader -> !leader.equals(former));
  }

  private Optional<String> awaitReadyLeader(Duration patience, Predicate<String> wanted)
      throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    Optional<String> leader = readyLeader().filter(wanted);
    while (leader.isEmpty() && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
      leader = readyLeader().filter(wanted);
    }
    return leader;
  }

  /**
   * Whether the cluster has a quorum: a leader that has lost it still says for a while that it
   * leads, but applies no more ticks. The first advance may be of entries from before the loss.
   */
  boolean awaitCommits(Duration patience) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    Set<Long> applied = new HashSet<>();
    while (applied.size() <= 2 && System.nanoTime() < deadline) {
      Map<String, NodeStatus> answers = all();
      readyLeader(answers).ifPresent(id -> applied.add(answers.get(id).getAppliedLogIndex()));
      TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
    }
    return applied.size() > 2;
  }

  /** Whether one node leads, and every voter takes part. */
  boolean allReady() throws InterruptedException {
    Map<String, NodeStatus> answers = all();
    return readyLeader(answers).isPresent()
        && cluster.voters().stream()
            .map(voter -> answers.get(voter.id()))
            .allMatch(status -> status != null && status.getReady());
  }

  static Optional<String> readyLeader(Map<String, NodeStatus> answers) {
    return answers.entrySet().stream()
        .filter(entry -> entry.getValue().getRole() == Role.LEADER && entry.getValue().getReady())
        .max(Map.Entry.comparingByValue((a, b) -> Long.compare(a.getTerm(), b.getTerm())))
        .map(Map.Entry::getKey);
  }

  /** Each answering node's hash after the highest log index that all of them have applied. */
  public HashComparison compareHashes() throws InterruptedException {
    long common = all().values().stream().mapToLong(NodeStatus::getAppliedLogIndex).min().orElse(0);
    return hashesAt(common);
  }

  /** Each answering node's hash after a log index. */
  HashComparison hashesAt(long logIndex) throws InterruptedException {
    Map<String, ByteString> hashes = new HashMap<>();
    if (logIndex > 0) {
      all(logIndex).forEach((id, status) -> hashes.put(id, status.getHashAt()));
    }
    return new HashComparison(logIndex, hashes);
  }

  /** How many nodes have applied a log entry. */
  long countAt(long logIndex) throws InterruptedException {
    return all().values().stream()
        .filter(status -> status.getAppliedLogIndex() >= logIndex)
        .count();
  }

  /** An answer, or nothing from a node that is away, paused or slow. */
  static Optional<NodeStatus> await(
      CompletableFuture<NodeStatus> asked, long deadline, Consumer<ConnectionFailure> whyNot)
      throws InterruptedException {
    try {
      long left = Math.max(0, deadline - System.nanoTime());
      return Optional.of(asked.get(left, TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException noAnswer) {
      asked.cancel(true);
      whyNot.accept(ConnectionFailure.of(noAnswer));
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
