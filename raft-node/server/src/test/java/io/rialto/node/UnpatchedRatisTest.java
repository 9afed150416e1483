package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ops.ExitCode;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
@Tag("full")
class UnpatchedRatisTest {

  /** The check is in RaftNode's constructor, so it covers every way to start a node. */
  @Test
  void aNodeRefusesToStartIfTheReleasedServerComesFirstOnTheClassPath(@TempDir Path directory)
      throws Exception {
    Path released = Path.of(NodeClasses.unpatchedRatis());
    assertThat(released).exists();
    String classPath = released + File.pathSeparator + System.getProperty("java.class.path");

    try (NodeProcesses nodes = new NodeProcesses(directory, NodeProcesses.NO_ENVIRONMENT)) {
      nodes.startFrom(List.of("-cp", classPath, NodeMain.class.getName()), "n1");

      assertThat(nodes.process("n1").waitFor(NodeProcesses.PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .isTrue();
      assertThat(nodes.process("n1").exitValue()).isEqualTo(ExitCode.ENGINE.number());
      assertThat(nodes.log("n1"))
          .content()
          .contains(released.getFileName() + " lacks a safety patch");
    }
  }
}
