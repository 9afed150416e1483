package io.rialto.admin.cluster;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Finds the clusters behind {@code --endpoints}: asks all at once, and every member that they name.
 */
final class Discovery {
  private final RialtoClient client;
  private final Map<String, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();

  /** Each call of {@link #asked} comes here once. */
  private final BlockingQueue<CompletableFuture<NodeStatus>> ended = new LinkedBlockingQueue<>();

  private Discovery(RialtoClient client) {
    this.client = client;
  }

  /** For a subcommand that acts: fails unless it is clear which cluster is meant. */
  static ClusterCensus ofOneCluster(ClientOptions reached)
      throws ClusterException, InterruptedException {
    ClusterCensus census = of(reached, ClusterLimits.STATUS_MAX);
    requireUnambiguous(census);
    return census;
  }

  static void requireUnambiguous(ClusterCensus census) throws ClusterException {
    if (census.ambiguity().isPresent()) {
      throw new ClusterException(census.ambiguity().get());
    }
  }

  /**
   * Fails if no endpoint answers.
   *
   * @param grace how long after the latest answer it waits for another, once a leader has answered
   */
  static ClusterCensus of(ClientOptions reached, Duration grace)
      throws ClusterException, InterruptedException {
    List<String> endpoints = reached.endpoints();
    long deadline = System.nanoTime() + ClusterLimits.LEADER_MAX.toNanos();
    Map<String, ConnectionFailure> failures = new LinkedHashMap<>();
    // A status needs no login, and a node would refuse one that has ended.
    try (RialtoClient client = RialtoClient.connectFailFast(reached.withToken(""))) {
      // A busy node listens long before it answers in time.
      do {
        Map<String, NodeStatus> answers = new Discovery(client).round(endpoints, grace, failures);
        if (!answers.isEmpty()) {
          return new ClusterCensus(answers, endpoints);
        }
        TimeUnit.NANOSECONDS.sleep(ClusterLimits.LOOK_EVERY.toNanos());
      } while (System.nanoTime() < deadline
          && endpoints.stream()
              .anyMatch(node -> !failures.get(node).isPermanent() && Ports.answers(node)));
    }
    throw new ClusterException(ConnectionFailure.cannotConnect(failures));
  }

  private Map<String, NodeStatus> round(
      List<String> endpoints, Duration grace, Map<String, ConnectionFailure> failures)
      throws InterruptedException {
    long deadline = System.nanoTime() + ClusterLimits.STATUS_MAX.toNanos();
    endpoints.forEach(this::ask);
    boolean hasLeader = false;
    for (int count = 0; count < asked.size(); count++) {
      CompletableFuture<NodeStatus> call =
          ended.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (call != null && !call.isCompletedExceptionally()) {
        ClusterCensus.endpointsNamedBy(call.join()).forEach(this::ask);
        hasLeader |= call.join().getRole() == Role.LEADER && call.join().getReady();
        // A stranger is idle, and may answer long before the cluster that is meant.
        long soon = System.nanoTime() + grace.toNanos();
        deadline = hasLeader ? soon : Math.max(deadline, soon);
      }
    }
    Map<String, NodeStatus> answers = new LinkedHashMap<>();
    for (String endpoint : asked.keySet()) {
      NodeStatuses.await(asked.get(endpoint), deadline, why -> failures.put(endpoint, why))
          .ifPresent(status -> answers.put(endpoint, status));
    }
    return answers;
  }

  private void ask(String endpoint) {
    if (!asked.containsKey(endpoint)) {
      CompletableFuture<NodeStatus> call = client.status(endpoint, 0);
      asked.put(endpoint, call);
      var unused = call.whenComplete((status, failure) -> ended.add(call));
    }
  }
}
