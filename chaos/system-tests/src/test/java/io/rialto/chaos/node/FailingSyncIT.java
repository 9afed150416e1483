package io.rialto.chaos.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.process.ExitCode;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three real processes; the disk of one no longer syncs. What a failed sync leaves on disk is
 * unknown, so the node must not go on, nor try it again.
 */
@Tag("full")
@Tag("P1")
@Tag("P7")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailingSyncIT {
  private static final String BROKEN = "n3";

  private enum Synced {
    LOG("/current/log_", ExitCode.LOG),
    STATE("/live/", ExitCode.STORE),
    SNAPSHOT("/sm/", ExitCode.SNAPSHOT);

    private final String pathPart;
    private final ExitCode exitCode;

    Synced(String pathPart, ExitCode exitCode) {
      this.pathPart = pathPart;
      this.exitCode = exitCode;
    }
  }

  private FaultyDisk disk;
  private TrialCluster cluster;

  @BeforeAll
  void start() throws IOException, InterruptedException {
    // An idle node writes an entry a second: flushes and snapshots come by themselves.
    cluster = TrialCluster.create("failing-sync", 3, "--snapshot-entries=5");
    disk = FaultyDisk.in(cluster);
    cluster.launchAll();
  }

  @AfterAll
  void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNodeThatCannotSyncHaltsTheOthersGoOnAndItComesBack(Synced broken) throws Exception {
    cluster.kill(BROKEN);
    disk.concern(broken.pathPart);
    cluster.launch(BROKEN);
    cluster.deposit(BROKEN);

    disk.fail(BROKEN);

    int exitCode = cluster.awaitExitCode(BROKEN);
    String log = cluster.log(BROKEN);
    assertThat(exitCode).as(log).isEqualTo(broken.exitCode.number());
    assertThat(log).contains("halting with exit code " + broken.exitCode.number());
    cluster.deposit("n1");
    cluster.deposit("n2");

    disk.heal(BROKEN);
    cluster.launch(BROKEN);
    cluster.deposit(BROKEN);
  }
}
