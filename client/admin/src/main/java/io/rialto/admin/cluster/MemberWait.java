package io.rialto.admin.cluster;

import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.proto.cluster.NodeStatus;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Waits for what members bring about, as long as those run that it takes. */
public final class MemberWait {

  /** A look at the world outside. */
  public interface Condition {
    boolean holds() throws ClusterException, InterruptedException;
  }

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final Cluster cluster;

  public MemberWait(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Waits until something holds; gives up at once when a member ends that it needs. */
  public void await(String what, List<String> needed, Condition condition)
      throws ClusterException, InterruptedException {
    if (!holdsInTime(what, needed, condition)) {
      throw timedOut(what, needed);
    }
  }

  /** The same; if time runs out, it also says why nodes do not answer. */
  private void await(String what, List<String> needed, NodeStatuses statuses, Condition condition)
      throws ClusterException, InterruptedException {
    if (!holdsInTime(what, needed, condition)) {
      throw timedOut(what + statuses.ask().reasons(), needed);
    }
  }

  private boolean holdsInTime(String what, List<String> needed, Condition condition)
      throws ClusterException, InterruptedException {
    long deadline = System.nanoTime() + ClusterLimits.START_MAX.toNanos();
    while (!condition.holds()) {
      for (String member : needed) {
        if (!cluster.isRunning(member)) {
          throw ended(member, what);
        }
      }
      if (System.nanoTime() >= deadline) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
    }
    return true;
  }

  private ClusterException timedOut(String what, List<String> needed) throws ClusterException {
    return new ClusterException(
        "waited "
            + ClusterLimits.START_MAX.toSeconds()
            + " s in vain for "
            + what
            + "; logs are in "
            + cluster.log(needed.get(0)).getParent());
  }

  /** Waits until a node leads and all nodes take part. */
  public void awaitService(Consumer<String> progress)
      throws ClusterException, InterruptedException {
    List<String> nodes = cluster.nodes();
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      await(
          "a leader",
          nodes,
          statuses,
          () ->
              NodeStatuses.readyLeader(statuses.ask().requireConnectable().answers()).isPresent());
      progress.accept(statuses.readyLeader().orElse("a node") + " leads and answers");
      try {
        await("all nodes to take part", nodes, statuses, statuses::allReady);
      } catch (ClusterException failure) {
        boolean allRun = nodes.stream().allMatch(cluster::isRunning);
        throw allRun
            ? new ClusterException(failure.getMessage() + unready(statuses.all()), failure)
            : failure;
      }
    }
  }

  /** The status and the log's end of each node that is not ready. */
  private String unready(Map<String, NodeStatus> statuses) throws ClusterException {
    StringBuilder text = new StringBuilder();
    for (String node : cluster.nodes()) {
      NodeStatus status = statuses.get(node);
      if (status == null || !status.getReady()) {
        text.append('\n').append(node).append(' ').append(describe(status));
        text.append("; its log ends with:").append(LogTail.of(cluster.log(node)));
      }
    }
    return text.toString();
  }

  private static String describe(NodeStatus status) {
    return status == null
        ? "does not answer for this cluster"
        : "is not ready in term " + status.getTerm() + ", at index " + status.getAppliedLogIndex();
  }

  void awaitReady(String node, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    awaitStatus(node, "to be ready", NodeStatus::getReady, progress);
  }

  /** Meanwhile it reports whom the nodes wait for, if it takes more than a few seconds. */
  void awaitStatus(
      String node, String goal, Predicate<NodeStatus> isReached, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    long quietUntil = System.nanoTime() + QUIET_NANOS;
    Set<String> reported = new HashSet<>(Set.of(""));
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      await(
          node + " " + goal,
          List.of(node),
          statuses,
          () -> {
            NodeStatuses.Round round = statuses.ask();
            if (ConnectionFailure.arePermanent(round.failures(), List.of(node))) {
              throw new ClusterException(ConnectionFailure.cannotConnect(round.failures()));
            }
            Map<String, NodeStatus> all = round.answers();
            if (System.nanoTime() - quietUntil > 0) {
              all.values().stream()
                  .map(NodeStatus::getWaits)
                  .filter(reported::add)
                  .forEach(progress);
            }
            return all.containsKey(node) && isReached.test(all.get(node));
          });
    }
  }

  void awaitListening(String member) throws ClusterException, InterruptedException {
    List<String> endpoints = ClusterLayout.endpoints(cluster.file(), member);
    await(
        member + " to listen", List.of(member), () -> endpoints.stream().allMatch(Ports::answers));
  }

  private ClusterException ended(String member, String awaited) throws ClusterException {
    Path log = cluster.log(member).toAbsolutePath();
    return new ClusterException.MemberEnded(
        member
            + " ended while waiting for "
            + awaited
            + cluster.exitCode(member).map(code -> " (exit code " + code + ")").orElse("")
            + "; "
            + FullDisk.among(Stream.of(log.getParent().toFile()))
                .orElseGet(() -> "its log " + log + " ends with:" + LogTail.of(log)));
  }
}
