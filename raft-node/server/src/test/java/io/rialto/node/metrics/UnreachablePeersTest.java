package io.rialto.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.rialto.proto.cluster.PeerLink;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachablePeersTest {
  @Test
  void eachPeerHasASeriesThatIsOneWhileItsLinkHasAnError() {
    List<PeerLink> links =
        List.of(
            PeerLink.newBuilder().setNodeId("n2").build(),
            PeerLink.newBuilder().setNodeId("n3").setError("connection refused").build());

    GaugeSnapshot metric = (GaugeSnapshot) new UnreachablePeers(() -> links).collect();

    assertThat(metric.getDataPoints())
        .extracting(point -> point.getLabels().get("peer"), point -> point.getValue())
        .containsExactly(tuple("n2", 0.0), tuple("n3", 1.0));
  }
}
