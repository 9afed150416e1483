package io.rialto.node.lifecycle;

import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.rialto.metrics.Metrics;
import io.rialto.node.health.Health;
import io.rialto.node.health.HealthPort;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.metrics.NodeMetrics;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.ScrubMetrics;
import io.rialto.node.repair.Scrubber;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node's health over gRPC and, with its metrics, on the HTTP port of {@code --health}.
 */
public final class HealthReporter {
  private static final Logger LOG = LoggerFactory.getLogger(HealthReporter.class);

  private final RaftNode raft;
  private final Ingress ingress;
  private final DataDirectory directory;
  private final Supplier<Health> health;
  private final AtomicBoolean wasReady = new AtomicBoolean();

  public HealthReporter(
      RaftNode raft, Ingress ingress, DataDirectory directory, Supplier<Health> health) {
    this.raft = raft;
    this.ingress = ingress;
    this.directory = directory;
    this.health = health;
    report(false);
  }

  /** From now on, the HTTP port reports on the node's parts, also while they start and stop. */
  public void serve(HealthPort port, Scrubber scrubber) {
    Metrics metrics =
        NodeMetrics.of(raft, ingress, directory.transport(), directory.path(), health);
    port.answerFrom(health, metrics.with(new ScrubMetrics(scrubber)));
  }

  /** From now on, gRPC's health service follows the node's readiness. */
  public void start() {
    raft.monitor()
        .onReadiness(
            ignored -> {
              boolean isReady = health.get().ready();
              report(isReady);
              if (isReady) {
                logFirstReadiness();
              }
            });
  }

  private void report(boolean isReady) {
    ingress
        .port()
        .health()
        .setStatus("", isReady ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
  }

  private void logFirstReadiness() {
    if (!wasReady.getAndSet(true)) {
      LOG.info("this node is ready, at log index {}", raft.monitor().appliedIndex());
    }
  }
}
