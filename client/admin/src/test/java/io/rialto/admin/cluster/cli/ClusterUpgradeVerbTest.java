package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.SchemaComparison;
import io.rialto.proto.cluster.UpgradeRowsReply;
import java.io.PrintWriter;
import java.io.StringWriter;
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
    "'', false",
    "--yes, false",
    "--require-compatible, false",
    "--accept-incompatible 0123456789ac, false",
    "--accept-incompatible 0123456789AB, true",
    "--no-require-compatible --accept-incompatible 0123456789abcdef, true"
  })
  void aDoubtfulSchemaIsRefusedUnlessItsJarIsNamed(String options, boolean goesOn) {
    ClusterUpgradeVerb verb = new ClusterUpgradeVerb();
    new CommandLine(verb).parseArgs(options.isEmpty() ? new String[0] : options.split(" ", -1));
    for (SchemaComparison schema :
        List.of(
            new SchemaComparison("0123456789abcdef", List.of("the cause"), Optional.empty()),
            new SchemaComparison("0123456789abcdef", List.of(), Optional.of("the cause")))) {
      StringWriter error = new StringWriter();

      assertThat(schema.isCompatible()).isFalse();
      assertThat(verb.accepts(schema, new PrintWriter(error))).isEqualTo(goesOn);
      assertThat(error.toString()).contains("the cause");
      assertThat(error.toString().contains("--accept-incompatible 0123456789ab "))
          .isEqualTo(!goesOn);
    }
  }

  @ParameterizedTest
  @CsvSource({"--no-require-compatible", "--accept-incompatible=0123", "--accept-incompatible="})
  void onlyADigestLiftsTheCheck(String option) {
    CommandLine line = new CommandLine(new ClusterUpgradeVerb());

    assertThat(line.setErr(new PrintWriter(new StringWriter())).execute(option)).isEqualTo(2);
  }

  private static UpgradeRowsReply reply(int format) {
    return UpgradeRowsReply.newBuilder().setRowForm(format).build();
  }
}
