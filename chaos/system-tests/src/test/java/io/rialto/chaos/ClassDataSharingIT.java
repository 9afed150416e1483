package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM silently ignores an archive that does not fit, and then only starts more slowly. */
@EnabledIfSystemProperty(
    named = "java.vm.info",
    matches = ".*sharing.*",
    disabledReason = "this JDK has no default class data archive to build on")
class ClassDataSharingIT {

  @Test
  void theNodesOfTestsLoadTheirClassesFromTheArchive() throws Exception {
    BuiltPrograms.find();
    Path archive = Path.of(System.getenv("RIALTO_ARCHIVES"), "raft-node.jsa");
    String main = "io.rialto.node.main.NodeMain";

    String log =
        BuiltPrograms.java(
            "raft-node", "-XX:SharedArchiveFile=" + archive, "-Xlog:class+load", main, "--help");

    String source =
        log.lines().filter(line -> line.contains(main + " source:")).findAny().orElseThrow();
    assertThat(source).contains("shared objects file");
  }

  @Tag("extended")
  @ParameterizedTest
  @CsvSource({
    "raft-node, io.rialto.node.raft.ratis.Sender",
    "raft-node, io.rialto.node.trading.quotes.QuoteDesk$Answer",
    "rialto, io.rialto.admin.cluster.HashComparison"
  })
  void theRecordingReachesReplicationAQuoteAndItsLastSubcommand(String program, String name)
      throws Exception {
    Path archive = LinkedCheckout.archivesOfThisJava().resolve(program + ".jsa");

    String classes =
        BuiltPrograms.java(
            program, "-XX:SharedArchiveFile=" + archive, "-XX:+PrintSharedArchiveAndExit");

    assertThat(classes.lines().filter(line -> line.contains(name + " "))).as(name).isNotEmpty();
  }
}
