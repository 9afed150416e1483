package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.SchemaComparison;
import io.rialto.proto.cluster.UpgradeRowsReply;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ClusterUpgradeVerbTest {

  @Test
  void onlyNodesOfAnEarlierReleaseCauseAWarning() {
    assertThat(ClusterUpgradeVerb.warning(reply(9)).orElseThrow())
        .contains("earlier release", "storage format 10");
    assertThat(ClusterUpgradeVerb.warning(reply(10))).isEmpty();
    assertThat(ClusterUpgradeVerb.warning(reply(11))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', false, '', true, false",
    "'', true, y, true, true",
    "'', true, n, false, true",
    "'', true, '', false, true",
    "--yes, true, '', true, false",
    "--require-compatible, false, '', false, false",
    "--require-compatible --yes, true, y, false, false"
  })
  void aDoubtfulSchemaIsAskedAboutWarnedOfOrRefused(
      String options, boolean isTerminal, String typed, boolean goesOn, boolean asks) {
    ClusterUpgradeVerb verb = new ClusterUpgradeVerb();
    new CommandLine(verb).parseArgs(options.isEmpty() ? new String[0] : options.split(" ", -1));
    for (SchemaComparison schema :
        List.of(
            new SchemaComparison("abc", List.of("the cause"), Optional.empty()),
            new SchemaComparison("abc", List.of(), Optional.of("the cause")))) {
      StringWriter error = new StringWriter();
      var answers = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));

      assertThat(schema.isCompatible()).isFalse();
      assertThat(verb.accepts(schema, new PrintWriter(error), isTerminal, answers))
          .isEqualTo(goesOn);
      assertThat(error.toString()).contains("the cause");
      assertThat(error.toString().contains("[y/N]")).isEqualTo(asks);
    }
  }

  private static UpgradeRowsReply reply(int format) {
    return UpgradeRowsReply.newBuilder().setRowForm(format).build();
  }
}
