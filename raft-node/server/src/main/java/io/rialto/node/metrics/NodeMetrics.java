package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.rialto.metrics.CertificateMetrics;
import io.rialto.metrics.Metric;
import io.rialto.metrics.Metrics;
import io.rialto.node.archive.service.ArchiveMetrics;
import io.rialto.node.backup.service.BackupMetrics;
import io.rialto.node.health.Health;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.transport.Transport;
import java.nio.file.Path;
import java.util.function.Supplier;

/** All metrics of a node. */
public final class NodeMetrics {
  private static final Metric READY =
      Metric.gauge(
          "rialto_ready", "1 while this node is ready, else 0. Its /ready page gives the reason.");

  private NodeMetrics() {}

  /**
   * Makes them; they are read when they are asked for.
   *
   * @param directory the node's data directory
   */
  public static Metrics of(
      RaftNode node,
      Ingress ingress,
      Transport transport,
      Path directory,
      Supplier<Health> health) {
    CallMetrics calls = new CallMetrics(ingress.sequencer().answered().calls());
    Metrics metrics =
        new Metrics()
            .with(registry -> READY.register(registry, () -> health.get().ready() ? 1 : 0))
            .with(new CommandMetrics(ingress.sequencer().answered()))
            .with(new AnswerSeconds(ingress.sequencer().answered()))
            .with((Collector) calls::counts)
            .with((Collector) calls::seconds)
            .with(new ProblemMetrics(node.monitor().problems()))
            .with(new LogMetrics(node))
            .with(new FollowerLag(node))
            .with(new UnreachablePeers(node::peerLinks))
            .with(new SnapshotMetrics(node))
            .with(new BackupMetrics(node.backups()))
            .with(new ArchiveMetrics(ingress.archive()))
            .with(new StoreMetrics(node))
            .with(new DiskSizes(directory))
            .with(new DiskSpace(directory))
            .with(ingress.port().connections())
            .with(node.connections())
            .with(new SessionMetrics(node, ingress.access().logIns(), ingress.port().refusals()));
    ingress.adapter().metrics(ingress.sequencer()).forEach(metrics::with);
    transport
        .certificates()
        .ifPresent(
            certificates ->
                metrics.with(
                    new CertificateMetrics(certificates::end, certificates::isReloadFailed)));
    return metrics;
  }
}
