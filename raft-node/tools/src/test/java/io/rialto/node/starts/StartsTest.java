package io.rialto.node.starts;

import static io.rialto.node.starts.Hosts.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.starts.Cell.Contents;
import io.rialto.node.starts.Hosts.Options;
import io.rialto.node.starts.Volumes.Origin;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.SummaryRequest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The starts at which 0.3.0 loses commands or halts. {@link StartMatrixTest} has all cells. */
@Tag("P1")
@Tag("full")
class StartsTest {
  private static Volumes volumes;

  @TempDir(factory = InMemoryTempDir.class)
  private Path work;

  @BeforeAll
  static void reserveHosts(@TempDir(factory = InMemoryTempDir.class) Path originals) {
    volumes = new Volumes(originals);
  }

  @AfterEach
  void stop() {
    volumes.hosts.stopAll();
  }

  @Test
  void aNodeOnAnotherClustersVolumeStaysOut() throws IOException {
    check(new Cell(Contents.HIGHER_TERM, Options.BOOTSTRAP, 1));
  }

  @Test
  void aRestoredFounderDoesNotLeadAlone() throws IOException {
    check(new Cell(Contents.RESTORED, Options.FIRST_MEMBERS, 1));
  }

  @Test
  void anEmptyClusterLeavesAReturningVolumeAloneAlsoUnderARestoredId() throws IOException {
    check(new Cell(Contents.NOTHING_AFTER_THE_RESTORE, Options.BOOTSTRAP, 3));
  }

  @Test
  void aLeftoverNodeDisturbsNeitherTheFoundingNorTheNewCluster() throws IOException {
    Hosts hosts = volumes.hosts;
    hosts.start("n4", volumes.copy(Origin.REAL, "n4", work.resolve("n4")), Options.JOIN);
    hosts.awaitSaying("n4", "no leader is known");

    VOTERS.forEach(id -> hosts.start(id, work.resolve(id), Options.BOOTSTRAP));
    hosts.awaitServing(VOTERS);
    hosts.deposit("n1", 5);
    hosts.awaitSaying("n4", "belongs to another cluster than that of n1 .*, n2 .*, n3");
    SummaryRequest stale =
        SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build();
    assertThat(hosts.node("n4").trading().summary(stale).getMessage()).contains("another cluster");

    for (String id : VOTERS) {
      assertThat(hosts.cashCents(id)).isEqualTo(5);
      assertThat(hosts.node(id).hasRestarted).isFalse();
    }
  }

  private void check(Cell cell) throws IOException {
    new CellRun(cell, volumes, work).check();
  }
}
