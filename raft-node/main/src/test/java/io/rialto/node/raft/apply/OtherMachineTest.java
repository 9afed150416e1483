package io.rialto.node.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rialto.node.NodeCluster;
import io.rialto.node.plugged.Board;
import io.rialto.node.plugged.Edition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherMachineTest {

  @Test
  void aNodeWithTooOldAStateMachineHaltsWithoutAStackTrace(@TempDir Path directory)
      throws IOException {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", Board.plugged(2));
      cluster.execute(Edition.pin("a"));
      cluster.stop("n1");
      ByteArrayOutputStream logUntilHalt =
          new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
              if (cluster.halts.isEmpty()) {
                super.write(bytes, offset, length);
              }
            }
          };

      PrintStream err = System.err;
      System.setErr(new PrintStream(logUntilHalt, true, StandardCharsets.UTF_8));
      Throwable unused = catchThrowable(() -> cluster.start("n1", Board.plugged(1)));
      System.setErr(err);

      assertThat(cluster.halts)
          .first()
          .asString()
          .contains("IDENTITY the cluster's state machine is");
      assertThat(logUntilHalt.toString(StandardCharsets.UTF_8))
          .doesNotContain("has failed (STARTING");
    }
  }
}
