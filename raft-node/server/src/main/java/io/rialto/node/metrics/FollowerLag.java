package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rialto.node.raft.LogFigures;
import io.rialto.node.raft.RaftNode;

/** How far each follower is behind; only the leader has it, and says it. */
final class FollowerLag implements Collector {
  private final RaftNode node;

  FollowerLag(RaftNode node) {
    this.node = node;
  }

  @Override
  public MetricSnapshot collect() {
    GaugeSnapshot.Builder lag =
        GaugeSnapshot.builder()
            .name("rialto_follower_lag_entries")
            .help("Entries of this leader's log that the follower is not known to have.");
    LogFigures log = node.monitor().logFigures();
    if (log != null) {
      log.followerLag()
          .forEach(
              (follower, entries) ->
                  lag.dataPoint(
                      GaugeDataPointSnapshot.builder()
                          .labels(Labels.of("follower", follower))
                          .value(entries)
                          .build()));
    }
    return lag.build();
  }
}
