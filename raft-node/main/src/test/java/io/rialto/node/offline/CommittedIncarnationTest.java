package io.rialto.node.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.store.Directories;
import io.rialto.proto.log.ClusterLife;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories as 0.3.0 leaves them. Entry 1 begins incarnation 7, and n1 leads. */
@Tag("P1")
class CommittedIncarnationTest {
  @TempDir private Path work;
  private TestDisk disk;

  @BeforeEach
  void found() throws IOException {
    disk = new TestDisk(work, "n1");
    disk.apply(disk.add("alice", 100));
  }

  private Incarnation read(String clusterId) throws IOException {
    History history = NodeDisk.read(disk.directory, work).orElseThrow().history();
    return CommittedIncarnation.in(disk.directory, history, clusterId, work);
  }

  @ParameterizedTest
  @CsvSource({"rialto, 7", "rialto-life-7, 7", "rialto-life-9, 0"})
  void theStateTellsUnlessItMayBeTheSnapshotOfARestore(String clusterId, long id)
      throws IOException {
    disk.close();

    assertThat(read(clusterId)).isEqualTo(new Incarnation(id, 2));
  }

  @ParameterizedTest
  @CsvSource({"n1, 7", "n2, 0"})
  void beforeTheFirstFlushOnlyTheLeadersOwnReportProvesTheCommit(String reporter, long id)
      throws IOException {
    disk.log(disk.tick().addHashReports(disk.report().toBuilder().setNodeId(reporter)));
    disk.close();
    Directories.deleteFully(DataFile.LIVE.in(disk.directory));

    assertThat(read("rialto")).isEqualTo(new Incarnation(id, 0));
  }

  @ParameterizedTest
  @CsvSource({"rialto, 0", "rialto-life-9, 9"})
  void aLoggedIncarnationOutdatesTheStateAndCountsOnlyIfTheIdNamesIt(String clusterId, long id)
      throws IOException {
    disk.log(disk.tick().addHashReports(disk.report()));
    disk.log(disk.tick().setLife(ClusterLife.newBuilder().setId(9)));
    disk.close();

    assertThat(read(clusterId)).isEqualTo(new Incarnation(id, 3));
  }

  @Test
  void aNodeBelowItsFloorDoesNotKnow() throws IOException {
    disk.close();
    DirectoryMark.logIncomplete(disk.directory)
        .set(
            "the node started empty in term 2, and needs entry 40 of term 2; CRC32C "
                + Floor.at(2, 40).checksum());

    assertThat(read("rialto")).isEqualTo(new Incarnation(0, 40));
  }
}
