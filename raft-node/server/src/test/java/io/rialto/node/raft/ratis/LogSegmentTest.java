package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSegmentTest {

  @Test
  void aFileWhoseNameHoldsNoPossibleIndexIsNoSegment(@TempDir Path directory) throws IOException {
    String huge = "9".repeat(19);
    Files.write(directory.resolve("log_" + huge + "-1"), SegmentScan.HEADER);
    Files.write(directory.resolve("log_1-" + huge), SegmentScan.HEADER);
    Files.write(directory.resolve("log_inprogress_" + huge), SegmentScan.HEADER);
    Path segment = Files.write(directory.resolve("log_0-1"), SegmentScan.HEADER);

    assertThat(LogSegment.in(directory)).containsExactly(new LogSegment(segment, 0, 1));
  }

  @Test
  void noPieceIsCutFromAnEmptyFirstSegment() throws IOException {
    assertThat(LogPiece.cut(SegmentScan.HEADER, 0, 0, 5)).isNull();
  }
}
