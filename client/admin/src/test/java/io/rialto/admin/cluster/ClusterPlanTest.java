package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterPlanTest {

  @Test
  void noEmptyClusterIsStartedWhereARestoreWasKilled(@TempDir Path data) throws IOException {
    ClusterPlan plan = new ClusterPlan(data, data, 1, 0, 1, true);
    plan.refuseForeignData();
    Files.createTempDirectory(data, ".restore-");

    assertThatThrownBy(plan::refuseForeignData).hasMessageContaining("has not finished");
  }

  @ParameterizedTest
  @ValueSource(strings = {"processes.json", "helper.json"})
  void noClusterIsLaidOverOtherPeoplesFiles(String name, @TempDir Path directory)
      throws IOException {
    ClusterPlan plan = new ClusterPlan(directory, directory, 1, 0, 1, true);
    new ProcessLedger(0, 1, null).save(directory);
    plan.refuseForeignFiles();
    Files.writeString(directory.resolve(name), "{\"apps\": []}");

    assertThatThrownBy(plan::refuseForeignFiles).hasMessageContaining(name + " is not Rialto's");
  }
}
