package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A JVM silently ignores an archive that does not fit, and then only starts more slowly. */
class ClassDataSharingIT {

  @Test
  void theNodesOfTestsLoadTheirClassesFromTheArchive() throws Exception {
    BuiltPrograms.find();
    Path archive = Path.of(System.getenv("RIALTO_ARCHIVES"), "raft-node.jsa");
    String main = "io.rialto.node.NodeMain";

    String log =
        BuiltPrograms.java(
            "raft-node", "-XX:SharedArchiveFile=" + archive, "-Xlog:class+load", main, "--help");

    assertThat(log.lines().filter(line -> line.contains(main + " source:")))
        .singleElement()
        .asString()
        .contains("shared objects file");
  }
}
