package io.rialto.node;

import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.rialto.metrics.Metrics;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.metrics.NodeMetrics;
import io.rialto.node.metrics.PlaintextAlarm;
import io.rialto.node.metrics.ScrubMetrics;
import io.rialto.node.ops.Health;
import io.rialto.node.ops.HealthServer;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.NodeOptions;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.repair.Scrubber;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a node's health over gRPC and, with its metrics, on the HTTP port of {@code --health}.
 */
final class HealthReporter {
  private static final Logger LOG = LoggerFactory.getLogger(HealthReporter.class);

  private final RaftNode raft;
  private final Ingress ingress;
  private final DataDirectory directory;
  private final Supplier<Health> health;
  private final PlaintextAlarm plaintext;

  HealthReporter(RaftNode raft, Ingress ingress, DataDirectory directory, Supplier<Health> health) {
    this.raft = raft;
    this.ingress = ingress;
    this.directory = directory;
    this.health = health;
    report(false);
    plaintext = new PlaintextAlarm(directory.transport().isPrivate(), raft.machine()::briefView);
  }

  /** Opens the HTTP port, which also answers while the node starts and stops. */
  Closeable serve(NodeOptions options, Scrubber scrubber) throws IOException {
    Metrics metrics =
        NodeMetrics.of(raft, ingress, directory.transport(), directory.path(), health);
    return listen(
        options.health(), health, metrics.with(plaintext).with(new ScrubMetrics(scrubber)));
  }

  /** Opens the HTTP port for a node that has no parts yet. */
  static Closeable serveNotReady(NodeOptions options, Supplier<String> reason) throws IOException {
    return listen(
        options.health(), () -> new Health(List.of(), List.of(reason.get())), new Metrics());
  }

  /** From now on, gRPC's health service follows the node's readiness. */
  void start() {
    raft.monitor()
        .onReadiness(
            ignored -> {
              report(health.get().ready());
              plaintext.check();
            });
  }

  private void report(boolean isReady) {
    ingress
        .port()
        .health()
        .setStatus("", isReady ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
  }

  private static Closeable listen(Member.Address address, Supplier<Health> health, Metrics metrics)
      throws IOException {
    if (address == null) {
      return metrics::close;
    }
    HealthServer server =
        new HealthServer(new InetSocketAddress(address.host(), address.port()), health, metrics);
    LOG.info("health at http://{}:{}/live, /ready and /metrics", address.host(), server.port());
    return () -> {
      server.close();
      metrics.close();
    };
  }
}
