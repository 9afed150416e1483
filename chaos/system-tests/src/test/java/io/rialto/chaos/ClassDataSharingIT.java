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

    String source =
        log.lines().filter(line -> line.contains(main + " source:")).findAny().orElseThrow();
    // JDK 17 takes only its own classes from the archive if a jar's URL has an escape, as for a
    // space.
    assertThat(source.contains("%") ? log : source).contains("shared objects file (top)");
  }
}
