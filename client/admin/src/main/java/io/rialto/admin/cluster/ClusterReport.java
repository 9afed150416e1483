package io.rialto.admin.cluster;

import com.google.protobuf.ByteString;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Problem;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.shape.SymbolRules;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a cluster is at a moment.
 *
 * @param leader the node that leads and is ready; empty if none is
 * @param term the highest that a node knows
 * @param hashes what the answering nodes hold, at one log index
 * @param quoteFigures what the quote proxy says of itself; empty if it does not answer
 * @param fullDisk a sentence, if a disk of a local cluster is full
 * @param clusters all that have answered, this one first
 */
public record ClusterReport(
    String clusterId,
    Optional<String> leader,
    long term,
    HashComparison hashes,
    List<Node> nodes,
    Service quoteProxy,
    Service quoteSimulator,
    Optional<QuoteProxyStatus> quoteFigures,
    Optional<String> fullDisk,
    List<ClusterCensus.Group> clusters) {

  /** Of a cluster whose disks are not known to be full. */
  public ClusterReport(
      String clusterId,
      Optional<String> leader,
      long term,
      HashComparison hashes,
      List<Node> nodes,
      Service quoteProxy,
      Service quoteSimulator,
      Optional<QuoteProxyStatus> quoteFigures) {
    this(
        clusterId,
        leader,
        term,
        hashes,
        nodes,
        quoteProxy,
        quoteSimulator,
        quoteFigures,
        Optional.empty(),
        List.of());
  }

  /**
   * One node.
   *
   * @param processId of the process that answers, else of the latest one that the launcher started
   * @param alive it answers, or its process runs
   * @param distant its process may run elsewhere, so that silence does not mean that it is down
   * @param status empty if it does not answer
   * @param failure why it does not answer
   * @param lag log entries that it has applied less than the node that has most
   */
  public record Node(
      String id,
      String endpoint,
      long processId,
      boolean alive,
      boolean distant,
      boolean paused,
      Optional<NodeStatus> status,
      Optional<ConnectionFailure> failure,
      long lag,
      String log) {

    /** LEADER, FOLLOWER, CANDIDATE, LISTENER or REPLICA; else why it is none. */
    public String role() {
      if (!alive && !distant) {
        return "DOWN";
      }
      if (paused) {
        return "PAUSED";
      }
      return status.map(Node::role).orElse("SILENT");
    }

    /**
     * A node has no role before its engine runs. A listener is not among the members that it names.
     */
    private static String role(NodeStatus status) {
      if (status.getRole() == Role.ROLE_UNSPECIFIED) {
        return "WAITING";
      }
      if (status.getReadReplica()) {
        return "REPLICA";
      }
      List<String> members = status.getMembersList().stream().map(Member::getNodeId).toList();
      return members.isEmpty() || members.contains(status.getNodeId())
          ? status.getRole().name()
          : "LISTENER";
    }

    /** Whom it waits for, and what to do; empty while there is nothing to do. */
    public String waits() {
      return status.map(NodeStatus::getWaits).orElse("");
    }

    /** Whether it may be serving although it does not answer. */
    public boolean isSilent() {
      return role().equals("SILENT");
    }

    /** What its /ready says. */
    public List<String> notReadyReasons() {
      return status.<List<String>>map(NodeStatus::getNotReadyReasonsList).orElse(List.of());
    }

    /** Whether it waits at a new address. It then knows neither its term nor its log. */
    public boolean isMoving() {
      return status.map(NodeStatus::getMoving).orElse(false);
    }

    public boolean ready() {
      return status.map(NodeStatus::getReady).orElse(false);
    }

    /** The hash after what it has applied, in hexadecimal digits; empty if it does not answer. */
    public String hash() {
      ByteString hash = status.map(NodeStatus::getHash).orElse(ByteString.EMPTY);
      return HexFormat.of().formatHex(hash.toByteArray());
    }
  }

  /** The quote proxy or the simulated quote server. */
  public record Service(
      String endpoint, long processId, boolean alive, boolean paused, String log) {}

  /** Whether one node leads, every node takes part without a problem, and all hold the same. */
  public boolean isHealthy() {
    return leader.isPresent()
        && nodes.stream().allMatch(node -> node.ready() && problems(node).isEmpty())
        && hashes.agrees()
        && !hasOtherClusters();
  }

  public boolean hasOtherClusters() {
    return clusters.size() > 1;
  }

  /** Whether a node of another cluster answers at this member's address. */
  public boolean isForeign(Node node) {
    return node.status().isEmpty()
        && clusters.stream().skip(1).anyMatch(other -> other.nodes().containsKey(node.endpoint()));
  }

  /** What is wrong with a node although it answers. */
  public List<Problem> problems(Node node) {
    NodeStatus status = node.status().orElse(NodeStatus.getDefaultInstance());
    return Stream.concat(
            status.getProblemsList().stream(), peers().unreachableFrom(status).stream())
        .toList();
  }

  /** Whether the summary names this node as one that is not healthy. */
  public boolean isSick(Node node) {
    return isForeign(node)
        || node.isMoving()
        || node.status().filter(status -> status.getProblemsCount() > 0).isPresent()
        || peers().statuses().stream().flatMap(peers()::blamedBy).anyMatch(node.id()::equals);
  }

  /** What to do if the findings suggest that an address has changed. */
  public Optional<String> addressAdvice() {
    return peers().addressAdvice();
  }

  /** What may be a mistake, but does not by itself make the cluster unhealthy. */
  public List<String> warnings() {
    return Stream.of(
            fullDisk.stream(),
            peers().addressWarnings().stream(),
            peers().overrideWarnings().stream(),
            peers().certificateWarnings().stream(),
            nodes.stream()
                .filter(Node::distant)
                .flatMap(node -> peers().unadvertised(node.id(), node.endpoint()).stream()))
        .flatMap(warnings -> warnings)
        .toList();
  }

  private PeerFindings peers() {
    return new PeerFindings(nodes.stream().flatMap(node -> node.status().stream()).toList());
  }

  /** Which symbols the leader accepts; empty without one, and for a custom state machine. */
  public Optional<SymbolRules> symbols() {
    return nodes.stream()
        .filter(node -> leader.equals(Optional.of(node.id())))
        .flatMap(node -> node.status().flatMap(ClusterReport::symbols).stream())
        .findFirst();
  }

  static Optional<SymbolRules> symbols(NodeStatus status) {
    return Optional.of(
            status.getSymbols() == Symbols.COURSE ? SymbolRules.COURSE : SymbolRules.EXCHANGE)
        .filter(rules -> !status.hasMachine());
  }

  /** Newcomers that have no vote yet, as the leader knows them. */
  public List<Member> listeners() {
    return leaderStatus().flatMap(status -> status.getListenersList().stream()).toList();
  }

  /** As the leader knows them, whether they are among the {@link #nodes} or not. */
  public List<Member> readReplicas() {
    return leaderStatus().flatMap(status -> status.getReadReplicasList().stream()).toList();
  }

  private Stream<NodeStatus> leaderStatus() {
    return nodes.stream()
        .filter(node -> leader.equals(Optional.of(node.id())))
        .flatMap(node -> node.status().stream());
  }

  /** Says how it stands with one of them. */
  public static String listens(Member listener) {
    return listener.getNodeId()
        + " at "
        + listener.getEndpoint()
        + " is a learner, and gets a vote when it has caught up";
  }

  /** Looks at a cluster of this launcher, and at the nodes that joined it by hand. */
  public static ClusterReport of(ProcessCluster cluster) throws InterruptedException {
    ClusterFile file = cluster.file();
    ClusterReport own = of(file, Optional.of(cluster), Optional.empty());
    List<ClusterFile.Node> joined =
        own.leaderStatus()
            .flatMap(status -> NodeStatuses.nodesOf(status).stream())
            .filter(node -> !cluster.allNodes().contains(node.id()))
            .toList();
    for (ClusterFile.Node node : joined) {
      file = file.withNewNode(node);
    }
    return joined.isEmpty() ? own : of(file, Optional.of(cluster), Optional.empty());
  }

  /**
   * Looks at a cluster whose nodes somebody else has started.
   *
   * @param reached one or more of its nodes: each knows them all
   */
  public static ClusterReport at(ClientOptions reached)
      throws ClusterException, InterruptedException {
    ClusterCensus census = Discovery.of(reached, ClusterLimits.ENDPOINT_GRACE);
    return of(
        NodeStatuses.clusterAsReached(census, reached.tls()),
        Optional.empty(),
        Optional.of(census));
  }

  private static ClusterReport of(
      ClusterFile file, Optional<ProcessCluster> cluster, Optional<ClusterCensus> discovered)
      throws InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(file, discovered)) {
      StatusSurvey survey =
          new StatusSurvey(
              statuses::ask, id -> mayAnswer(file.node(id), cluster), ClusterLimits.SURVEY_MAX);
      NodeStatuses.Round round = survey.statuses();
      List<ClusterCensus.Group> clusters = statuses.census().groups();
      HashComparison hashes = survey.hashes();
      Map<String, NodeStatus> answers = round.answers();
      long applied =
          answers.values().stream().mapToLong(NodeStatus::getAppliedLogIndex).max().orElse(0);
      List<Node> nodes = new ArrayList<>();
      for (ClusterFile.Node node : file.nodes()) {
        Optional<ProcessCluster> owner = cluster.filter(own -> own.allNodes().contains(node.id()));
        nodes.add(node(node, owner, round, applied));
      }
      return new ClusterReport(
          file.clusterId(),
          NodeStatuses.readyLeader(answers),
          answers.values().stream()
              .filter(status -> !status.getMoving())
              .mapToLong(NodeStatus::getTerm)
              .max()
              .orElse(0),
          hashes,
          nodes,
          service(file.quoteProxy(), ProcessCluster.QUOTE_PROXY, cluster),
          service(file.quoteSimulator(), ProcessCluster.QUOTE_SIMULATOR, cluster),
          cluster.flatMap(ClusterReport::quoteFigures),
          cluster.flatMap(FullDisk::of),
          clusters);
    }
  }

  private static boolean mayAnswer(ClusterFile.Node node, Optional<ProcessCluster> cluster) {
    boolean runs =
        cluster
            .filter(own -> own.allNodes().contains(node.id()))
            .map(own -> own.isRunning(node.id()) && !own.isPaused(node.id()))
            .orElse(true);
    return runs && Ports.answers(node.endpoint());
  }

  private static Optional<QuoteProxyStatus> quoteFigures(ProcessCluster cluster) {
    boolean answers =
        cluster.isRunning(ProcessCluster.QUOTE_PROXY)
            && !cluster.isPaused(ProcessCluster.QUOTE_PROXY);
    return answers ? QuoteProxies.statusIfItAnswers(cluster.file()) : Optional.empty();
  }

  private static Node node(
      ClusterFile.Node node,
      Optional<ProcessCluster> cluster,
      NodeStatuses.Round round,
      long applied) {
    Optional<NodeStatus> status = Optional.ofNullable(round.answers().get(node.id()));
    return new Node(
        node.id(),
        node.endpoint(),
        status.map(NodeStatus::getProcessId).orElse(node.processId()),
        status.isPresent() || cluster.filter(own -> own.isRunning(node.id())).isPresent(),
        cluster.isEmpty(),
        cluster.filter(own -> own.isPaused(node.id())).isPresent(),
        status,
        Optional.ofNullable(round.failures().get(node.id())),
        status
            .filter(answer -> !answer.getMoving())
            .map(answer -> applied - answer.getAppliedLogIndex())
            .orElse(0L),
        node.log());
  }

  private static Service service(
      ClusterFile.Service service, String id, Optional<ProcessCluster> cluster) {
    if (service == null || cluster.filter(own -> !own.members().contains(id)).isPresent()) {
      return null;
    }
    return new Service(
        service.endpoint(),
        service.processId(),
        cluster.filter(own -> own.isRunning(id)).isPresent(),
        cluster.filter(own -> own.isPaused(id)).isPresent(),
        service.log());
  }
}
