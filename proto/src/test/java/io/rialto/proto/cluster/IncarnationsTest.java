package io.rialto.proto.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncarnationsTest {
  @ParameterizedTest
  @CsvSource({
    "rialto, 7, true",
    "rialto, 0, true",
    "rialto, 8, false",
    "other, 7, false",
    "other, 0, false"
  })
  void aClusterIsItsIdAndItsIncarnation(String clusterId, long incarnation, boolean isSame) {
    NodeStatus own = NodeStatus.newBuilder().setClusterId("rialto").setIncarnation(7).build();
    NodeStatus other = own.toBuilder().setClusterId(clusterId).setIncarnation(incarnation).build();

    assertThat(Incarnations.isSameCluster(own, other)).isEqualTo(isSame);
    assertThat(Incarnations.isSameCluster(other, own)).isEqualTo(isSame);
  }

  @ParameterizedTest
  @CsvSource({
    "rialto, 7, 7",
    "rialto-life-z, 35, 35",
    "rialto-life-z, 7, 0",
    "rialto-life-z, 0, 0",
    "a-life-zzzzzzzzzzzzzzzz, 7, 7"
  })
  void theStateOfAnEarlierReleaseCountsUnlessItMayBeFromBeforeARestore(
      String clusterId, long clusterLife, long incarnation) {
    NodeStatus status =
        NodeStatus.newBuilder().setClusterId(clusterId).setClusterLife(clusterLife).build();

    assertThat(Incarnations.of(status)).isEqualTo(incarnation);
  }

  @Test
  void aNodeThatSaysItDoesNotKnowIsNotJudgedByItsState() {
    assertThat(Incarnations.of(NodeStatus.newBuilder().setClusterLife(7).setIncarnation(0).build()))
        .isZero();
  }
}
