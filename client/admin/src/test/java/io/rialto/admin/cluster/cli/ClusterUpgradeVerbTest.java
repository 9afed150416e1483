package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.UpgradeRowsReply;
import org.junit.jupiter.api.Test;

class ClusterUpgradeVerbTest {

  @Test
  void onlyNodesOfAnEarlierReleaseCauseAWarning() {
    assertThat(ClusterUpgradeVerb.warning(reply(8)).orElseThrow())
        .contains("earlier release", "storage format 9");
    assertThat(ClusterUpgradeVerb.warning(reply(9))).isEmpty();
    assertThat(ClusterUpgradeVerb.warning(reply(10))).isEmpty();
  }

  private static UpgradeRowsReply reply(int format) {
    return UpgradeRowsReply.newBuilder().setRowForm(format).build();
  }
}
