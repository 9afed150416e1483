package io.rialto.node.raft.safety;

import io.rialto.node.raft.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/** The {@link WholeNode}s of one run, and which of them are members. */
final class WholeCluster {
  private static final AtomicInteger RUNS = new AtomicInteger();

  final Testbed testbed;

  /** A restore changes it. */
  volatile String id = TestNode.CLUSTER;

  /** Those that all nodes have. */
  final List<String> options;

  /** The nodes that have not been taken out of service, oldest first. */
  final List<WholeNode> nodes = new CopyOnWriteArrayList<>();

  /** Each run has its own, so that no node or client of another run can reach its nodes. */
  private final String loopback;

  private int names;

  WholeCluster(
      Testbed testbed, int voters, Duration electionTimeout, int segmentBytes, int entriesKept) {
    this.testbed = testbed;
    int run = RUNS.getAndIncrement();
    loopback = "127.82." + (run / 250 % 250) + "." + (1 + run % 250);
    options =
        List.of(
            "--election-timeout-min=" + electionTimeout.toMillis(),
            "--log-segment-bytes=" + segmentBytes,
            "--log-entries-kept=" + entriesKept,
            "--repairs-per-day=1000",
            "--disk-free-percent-min=0");
    testbed.trace.add("the voters: " + voters + ", each with " + String.join(" ", options));
    for (int founder = 0; founder < voters; founder++) {
      add(newAddress(), WholeNode.Role.LISTED);
    }
  }

  Address newAddress() {
    return new Address(loopback);
  }

  String newName() {
    return "n" + ++names;
  }

  WholeNode add(Address address, WholeNode.Role role) {
    String name = newName();
    WholeNode node = new WholeNode(this, name, name, address, role);
    nodes.add(node);
    return node;
  }

  /**
   * A process that is started by mistake, on an empty directory. What it stores counts for no
   * quorum.
   */
  WholeNode stray(String name, Address address, WholeNode.Role role) {
    return new WholeNode(this, "stray" + testbed.hosts.size(), name, address, role);
  }

  /** A process for a new address, with the node's files as they are now. It is not started. */
  WholeNode copy(WholeNode node) {
    String copyId = node.name + "-copy" + testbed.hosts.size();
    testbed.trace.add("the directory of " + node + " is copied for " + copyId);
    WholeNode copy = new WholeNode(this, copyId, node.name, node.address, node.role);
    copy.given = node.given;
    testbed.invariants.copied(node.id, copyId);
    node.disk.copyTo(copy.disk);
    return copy;
  }

  /** By the committed configuration. Before the first commit, these are the founders. */
  List<WholeNode> voters() {
    List<RaftPeerProto> voters = testbed.invariants.members().getPeersList();
    return voters.isEmpty() ? List.copyOf(nodes) : among(voters);
  }

  /** Voters and read replicas. */
  List<WholeNode> members() {
    return Stream.concat(
            voters().stream(),
            among(testbed.invariants.members().getListenersList()).stream()
                .filter(node -> node.role == WholeNode.Role.READ_REPLICA))
        .toList();
  }

  private List<WholeNode> among(List<RaftPeerProto> peers) {
    List<String> ids = Messages.ids(peers);
    return nodes.stream().filter(node -> ids.contains(node.name)).toList();
  }

  Optional<WholeNode> named(String id) {
    return nodes.stream().filter(node -> node.id.equals(id) || node.name.equals(id)).findAny();
  }

  /** Whether its disk names other voters than the cluster has. */
  boolean isOutdated(WholeNode node) {
    return !node.knownVoters().equals(Messages.ids(testbed.invariants.members().getPeersList()));
  }

  /** All nodes that believe to lead, by term. */
  NavigableMap<Long, WholeNode> leaders() {
    NavigableMap<Long, WholeNode> leaders = new TreeMap<>();
    for (WholeNode node : nodes) {
      node.raft()
          .map(raft -> raft.machine().leadership())
          .filter(Leadership::leading)
          .ifPresent(now -> leaders.put(now.term(), node));
    }
    return leaders;
  }

  Optional<WholeNode> leader() {
    return Optional.ofNullable(leaders().lastEntry()).map(Map.Entry::getValue);
  }

  /** The options that the manual gives for this node, with the current voters. */
  List<String> commandLine(WholeNode node) {
    List<WholeNode> others =
        voters().stream().filter(voter -> !voter.name.equals(node.name)).toList();
    if (node.role == WholeNode.Role.LISTED) {
      return List.of(
          Stream.concat(others.stream(), Stream.of(node))
              .map(member -> member.name + "=" + member.address)
              .sorted()
              .collect(Collectors.joining(",", "--members=", "")));
    }
    String join =
        "--join="
            + (others.isEmpty()
                ? node.endpoint()
                : others.stream().map(WholeNode::endpoint).collect(Collectors.joining(",")));
    String address = "--address=" + node.given;
    return node.role == WholeNode.Role.JOINED
        ? List.of(join, address)
        : List.of(join, address, "--read-replica");
  }
}
