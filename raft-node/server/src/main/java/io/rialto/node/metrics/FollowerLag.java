package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rialto.metrics.Metric;
import io.rialto.node.raft.server.LogFigures;
import io.rialto.node.raft.server.RaftNode;

/** How far each follower is behind; only the leader has it, and says it. */
final class FollowerLag implements Collector {
  private static final Metric LAG =
      Metric.gauge(
          "rialto_follower_lag_entries",
          "Replication lag: entries of the leader's log that the follower is not known to"
              + " have. Only the leader has this metric.",
          "follower");

  private final RaftNode node;

  FollowerLag(RaftNode node) {
    this.node = node;
  }

  @Override
  public MetricSnapshot collect() {
    GaugeSnapshot.Builder lag = LAG.gaugeSnapshot();
    LogFigures log = node.monitor().logFigures();
    if (log != null) {
      log.followerLag()
          .forEach(
              (follower, entries) ->
                  lag.dataPoint(
                      GaugeDataPointSnapshot.builder()
                          .labels(LAG.labelled(follower))
                          .value(entries)
                          .build()));
    }
    return lag.build();
  }
}
