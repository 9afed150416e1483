package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.UpgradeRowsReply;
import org.junit.jupiter.api.Test;

class ClusterUpgradeVerbTest {

  @Test
  void onlyNodesOfAnEarlierReleaseCauseAWarning() {
    assertThat(ClusterUpgradeVerb.warning(reply(7)).orElseThrow())
        .contains("earlier release", "storage format 8");
    assertThat(ClusterUpgradeVerb.warning(reply(8))).isEmpty();
    assertThat(ClusterUpgradeVerb.warning(reply(9))).isEmpty();
  }

  private static UpgradeRowsReply reply(int format) {
    return UpgradeRowsReply.newBuilder().setRowForm(format).build();
  }
}
