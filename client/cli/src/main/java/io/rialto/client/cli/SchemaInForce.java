package io.rialto.client.cli;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.Status;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.MachineStatus;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Learns from the nodes which schema is in force. Their status names the jar, so a schema that the
 * caller already has, from a file or an earlier answer, is not fetched. Any thread.
 *
 * <p>A result is empty for trading. It fails with {@link NotServedException}, or with another
 * {@link IOException} if the nodes do not answer.
 */
public final class SchemaInForce {
  private SchemaInForce() {}

  /** The caller lacks the jar in force, and the nodes are too old to serve its schema. */
  public static final class NotServedException extends IOException {
    private static final long serialVersionUID = 1L;

    NotServedException(String digest) {
      super(
          String.format(
              Locale.ROOT,
              "jar %.12s is in force, and nodes of 0.5.0 do not serve its schema: name that jar with"
                  + " --machine, or finish the upgrade",
              digest));
    }
  }

  /** Waits for the leader's status, or else for all that come. */
  public static CompletableFuture<Optional<JarSchema>> ask(
      RialtoClient nodes, List<String> endpoints, Optional<JarSchema> known) {
    Map<String, NodeStatus> statuses = new ConcurrentHashMap<>();
    CompletableFuture<Void> leaderAnswered = new CompletableFuture<>();
    CompletableFuture<?>[] answers =
        endpoints.stream()
            .map(
                endpoint ->
                    nodes
                        .status(endpoint, 0)
                        .thenAccept(
                            status -> {
                              statuses.put(endpoint, status);
                              if (status.getRole() == Role.LEADER) {
                                leaderAnswered.complete(null);
                              }
                            }))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.anyOf(leaderAnswered, CompletableFuture.allOf(answers))
        .handle((any, silence) -> Map.copyOf(statuses))
        .thenCompose(answered -> from(nodes, answered, known));
  }

  /** By the status that each endpoint has given. The node that has applied the most counts. */
  public static CompletableFuture<Optional<JarSchema>> from(
      RialtoClient nodes, Map<String, NodeStatus> statuses, Optional<JarSchema> known) {
    Optional<String> digest =
        statuses.values().stream()
            .filter(status -> !status.getLifeCycle().equals("NEW"))
            .max(Comparator.comparingLong(NodeStatus::getAppliedLogIndex))
            .map(SchemaInForce::digestOf);
    if (digest.isEmpty()) {
      return failedFuture(new IOException("no node says which jar is in force"));
    }
    if (digest.get().isEmpty()) {
      return completedFuture(Optional.empty());
    }
    if (known.map(JarSchema::digest).equals(digest)) {
      return completedFuture(known);
    }
    List<String> holders =
        statuses.keySet().stream()
            .filter(endpoint -> digestOf(statuses.get(endpoint)).equals(digest.get()))
            .toList();
    return fetch(nodes, holders, digest.get()).thenApply(Optional::of);
  }

  /** Where the cluster stores no jar, the configured one is in force. */
  private static String digestOf(NodeStatus status) {
    MachineStatus jars = status.getMachine();
    return jars.getDigest().isEmpty() ? jars.getConfiguredDigest() : jars.getDigest();
  }

  /** In a rolling upgrade, only some of the holders serve it. */
  private static CompletableFuture<JarSchema> fetch(
      RialtoClient nodes, List<String> holders, String digest) {
    return nodes
        .schema(holders.getFirst())
        .thenApply(JarSchema::of)
        .exceptionallyCompose(
            failure -> {
              if (holders.size() > 1) {
                return fetch(nodes, holders.subList(1, holders.size()), digest);
              }
              boolean isTooOld =
                  Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED;
              return failedFuture(isTooOld ? new NotServedException(digest) : failure);
            });
  }
}
