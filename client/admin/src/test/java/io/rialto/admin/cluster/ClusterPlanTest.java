package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterPlanTest {

  @Test
  void noEmptyClusterIsStartedWhereARestoreWasKilled(@TempDir Path data) throws IOException {
    ClusterPlan plan = new ClusterPlan(data, data, 1, 0, 1, true);
    plan.refuseForeignData();
    Files.createTempDirectory(data, ".restore-");

    assertThatThrownBy(plan::refuseForeignData).hasMessageContaining("has not finished");
  }
}
