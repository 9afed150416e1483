package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.shape.NodeIds;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Grows a cluster whose nodes somebody else starts, as on other machines: says what to start, waits
 * until that has a vote, and only then lets another node go. It keeps nothing: a replacement that
 * was interrupted goes on when it is asked for again.
 */
public final class DistantMembers {
  private final ClientOptions reached;
  private final Duration patience;
  private final Consumer<String> progress;
  private final Optional<ClusterCensus> discovered;
  private final NodeStatus statusBefore;
  private final ClusterFile before;

  /**
   * @param reached some of the nodes, with the log-in that counts there
   * @param patience for a new node to be started and to catch up
   * @throws ClusterException if no node answers, or it is not clear which cluster is meant
   */
  public DistantMembers(ClientOptions reached, Duration patience, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    this.reached = reached;
    this.patience = patience;
    this.progress = progress;
    ClusterCensus census = Discovery.ofOneCluster(reached);
    discovered = Optional.of(census);
    statusBefore = census.own().orElseThrow().head();
    before = NodeStatuses.clusterOf(census, reached.tls());
  }

  /**
   * The id of the member that a number or an id means; never that of its successor, lest a repeated
   * command replace that too.
   */
  public String resolve(String said) throws ClusterException {
    String id = NodeIds.of(said);
    if (!ids().contains(id)) {
      throw new ClusterException(
          NodeIds.meant(id, ids())
              .map(later -> id + " has been replaced already, by " + later)
              .orElse("no " + said + " in this cluster; there are " + String.join(", ", ids())));
    }
    return id;
  }

  /**
   * Returns the id of one more node once it is a member.
   *
   * @param name what it is to be called; empty for the next number
   * @param address where it is to listen, as RAFTHOST:PORT/HOST:PORT; empty leaves that to it
   */
  public String add(Optional<String> name, Optional<String> address, boolean isReadReplica)
      throws ClusterException, InterruptedException {
    if (name.filter(ids()::contains).isPresent()) {
      throw new ClusterException(name.get() + " is a node already");
    }
    Predicate<String> isMeant =
        id -> !ids().contains(id) && NodeIds.name(name.orElse(id)).equals(NodeIds.name(id));
    return await(isMeant, name, address, isReadReplica).id();
  }

  /**
   * Lets a node go once its successor is a member; returns that one's id.
   *
   * @param address as {@link #add} takes it
   */
  public String replace(String id, Optional<String> address)
      throws ClusterException, InterruptedException {
    ClusterFile.Node successor =
        await(
            other -> NodeIds.succeeds(other, id),
            Optional.of(NodeIds.successor(id)),
            address,
            NodeStatuses.isReadReplica(id, statusBefore));
    try (NodeStatuses statuses = new NodeStatuses(with(successor), discovered)) {
      Duration checks = patience.isZero() ? ClusterLimits.STATUS_MAX : ClusterLimits.LEADER_MAX;
      SuccessorCheck.require(successor.id(), id, statuses, checks);
    }
    try (NodeOrders orders = new NodeOrders(with(successor), discovered, reached)) {
      orders.removeMember(id, true);
    }
    return successor.id();
  }

  private List<String> ids() {
    return before.nodes().stream().map(ClusterFile.Node::id).toList();
  }

  private ClusterFile with(ClusterFile.Node newcomer) {
    return ids().contains(newcomer.id()) ? before : before.withNewNode(newcomer);
  }

  private ClusterFile.Node await(
      Predicate<String> isMeant,
      Optional<String> name,
      Optional<String> address,
      boolean isReadReplica)
      throws ClusterException, InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    if (ids().stream().noneMatch(isMeant)) {
      progress.accept("waiting for the new node. Start it on its host:");
      progress.accept("  " + command(name, address, isReadReplica));
    }
    ClusterFile.Node newcomer = awaitJoin(isMeant, isReadReplica, deadline);
    String found = newcomer.raftEndpoint() + "/" + newcomer.endpoint();
    if (!address.orElse(found).equals(found)) {
      throw new ClusterException(
          newcomer.id()
              + " is a member at "
              + found
              + ", not at "
              + address.get()
              + "; no node was removed");
    }
    // One that has a vote and is down again is no reason to let another go.
    try (NodeStatuses statuses = new NodeStatuses(with(newcomer), discovered)) {
      NodeStatuses.Round round = statuses.ask();
      while (!round
          .answers()
          .getOrDefault(newcomer.id(), NodeStatus.getDefaultInstance())
          .getReady()) {
        pause(
            deadline,
            newcomer.id()
                + " is a member, but does not say at "
                + newcomer.endpoint()
                + " that it is ready"
                + round.reasons());
        round = statuses.ask();
      }
    }
    return newcomer;
  }

  private ClusterFile.Node awaitJoin(
      Predicate<String> isMeant, boolean isReadReplica, long deadline)
      throws ClusterException, InterruptedException {
    Set<String> listeners = new HashSet<>();
    try (NodeStatuses statuses = new NodeStatuses(before, discovered)) {
      while (true) {
        NodeStatuses.Round round = statuses.ask().requireConnectable();
        NodeStatus latest =
            round.answers().values().stream()
                .max(Comparator.comparingLong(NodeStatus::getCommitLogIndex))
                .orElse(NodeStatus.getDefaultInstance());
        for (ClusterFile.Node member : NodeStatuses.nodesOf(latest)) {
          if (isMeant.test(member.id())
              && NodeStatuses.isReadReplica(member.id(), latest) == isReadReplica) {
            return member;
          }
        }
        for (Member listener : latest.getListenersList()) {
          if (listeners.add(listener.getNodeId())) {
            progress.accept(ClusterReport.listens(listener));
          }
        }
        pause(
            deadline,
            "the new node "
                + (isReadReplica ? "is not a read replica" : "has no vote")
                + "; if it runs, its log says why"
                + round.reasons());
      }
    }
  }

  private void pause(long deadline, String lacking) throws ClusterException, InterruptedException {
    if (System.nanoTime() - deadline >= 0) {
      throw new ClusterException(
          "after "
              + patience.toSeconds()
              + " s "
              + lacking
              + ". No node was removed; the same command waits again");
    }
    TimeUnit.NANOSECONDS.sleep(ClusterLimits.DISTANT_LOOK_EVERY.toNanos());
  }

  private String command(Optional<String> name, Optional<String> address, boolean isReadReplica) {
    return "rialto node --join "
        + String.join(",", statusBefore.getMembersList().stream().map(Member::getEndpoint).toList())
        + (isReadReplica ? " --read-replica" : "")
        + name.map(id -> " --id " + id).orElse("")
        + address.map(at -> " --address " + at).orElse("")
        + protection()
        + " --data DIR";
  }

  /** As the members have it: beyond loopback, they run without TLS only with {@code --open}. */
  private String protection() {
    if (reached.tls() != null) {
      return " --tls CERTIFICATES";
    }
    return statusBefore.getMembersList().stream()
            .allMatch(member -> member.getEndpoint().matches("(localhost|127[.].*|\\[::1]):[0-9]+"))
        ? ""
        : " --open";
  }
}
