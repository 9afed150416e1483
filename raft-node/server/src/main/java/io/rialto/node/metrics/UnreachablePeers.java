package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rialto.proto.cluster.PeerLink;
import java.util.List;
import java.util.function.Supplier;

/** Which other voters' Raft ports this voter cannot reach. */
record UnreachablePeers(Supplier<List<PeerLink>> links) implements Collector {

  @Override
  public MetricSnapshot collect() {
    GaugeSnapshot.Builder unreachable =
        GaugeSnapshot.builder()
            .name("rialto_peer_unreachable")
            .help("1 if the last two checks of that voter's Raft port have failed.");
    for (PeerLink link : links.get()) {
      unreachable.dataPoint(
          GaugeDataPointSnapshot.builder()
              .labels(Labels.of("peer", link.getNodeId()))
              .value(link.getError().isEmpty() ? 0 : 1)
              .build());
    }
    return unreachable.build();
  }
}
