package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.ClusterVariables;
import io.rialto.client.cli.CurrentCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Which cluster a subcommand is sent to while RIALTO_ENDPOINTS and RIALTO_TLS are set. */
class ClusterVariablesTest {
  private static final String FROM_THE_VARIABLES = "[a:1, b:2] prod";
  private static final String UNNAMED = "null null";

  private final Map<String, String> environment =
      new HashMap<>(Map.of("RIALTO_ENDPOINTS", " a:1, b:2\r\n", "RIALTO_TLS", "prod"));
  private final StringWriter error = new StringWriter();

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add alice 5",
        "add -- --endpoints 5",
        "orders place alice buy ABC 1",
        "login root",
        "cluster status",
        "cluster replace n2",
        "backup folder --every 1h",
        "replay file",
        "prove",
        "make-transfer id deposit 5 memo"
      })
  void aClientTakesItsClusterFromTheVariables(String typed) {
    assertThat(target(typed)).isEqualTo(FROM_THE_VARIABLES);
    assertThat(error.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add alice 5 --cluster here               | null null
          add alice 5 --cluster=here               | null null
          add alice 5 --endpoints c:3              | [c:3] null
          add alice 5 --endpoints=b:2              | [b:2] prod
          add alice 5 --endpoints b:2 --tls own    | [b:2] own
          add alice 5 --tls own                    | [a:1, b:2] own
          cluster upgrade --cluster here           | null null
          cluster upgrade --endpoints c:3          | [c:3] null
          """)
  void optionsOverrideThem(String typed, String expected) {
    assertThat(target(typed)).isEqualTo(expected);
  }

  @Test
  void anOptionFileOverridesThem() throws IOException {
    Path file = Files.writeString(root.resolve("options"), "--endpoints c:3\n");
    startLocalCluster();

    assertThat(target("backup", "folder", "@" + file)).isEqualTo("[c:3] null");
  }

  @Test
  void theTlsVariableAloneServesOnlyNamedEndpoints() {
    environment.put("RIALTO_ENDPOINTS", "");

    assertThat(target("add alice 5")).isEqualTo(UNNAMED);
    assertThat(target("add alice 5 --endpoints c:3")).isEqualTo("[c:3] prod");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "console",
        "cluster up",
        "cluster log n1",
        "demo",
        "chaos",
        "bench throughput",
        "backup folder --verify",
        "add --help"
      })
  void serversAndSubcommandsWithTheirOwnClusterIgnoreThem(String typed) throws IOException {
    startLocalCluster();

    assertThat(target(typed)).isEqualTo(UNNAMED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add alice 5",
        "add alice 5 --tls own",
        "quote alice ABC",
        "login root",
        "reset alice",
        "dumplog file",
        "ranking --final --leave-out=alice",
        "cluster symbols EXCHANGE",
        "cluster remove n2",
        "cluster kill leader",
        "cluster down",
        "backup folder",
        "replay file",
        "make-transfer id deposit 5 memo"
      })
  void besideALocalClusterAChangeNeedsAnOption(String typed) throws IOException {
    Path local = startLocalCluster();

    assertThatThrownBy(() -> target(typed))
        .isInstanceOf(ParameterException.class)
        .hasMessageContainingAll("RIALTO_ENDPOINTS names a:1,b:2", "--cluster " + local);

    CurrentCluster.forget(root, local);
    assertThatCode(() -> target(typed)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster status",
        "cluster symbols",
        "ranking --final",
        "orders list alice",
        "users list",
        "get-portfolio alice"
      })
  void besideALocalClusterAReadSaysWhomItAsks(String typed) throws IOException {
    startLocalCluster();

    assertThat(target(typed)).isEqualTo(FROM_THE_VARIABLES);
    assertThat(error.toString()).contains("asking a:1,b:2 from RIALTO_ENDPOINTS");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a:1,,b:2", "a:1 b:2", ",", "https://a:1"})
  void aBadValueIsBlamedOnItsVariable(String value) {
    environment.put("RIALTO_ENDPOINTS", value);

    assertThatThrownBy(() -> target("summary alice"))
        .isInstanceOf(ParameterException.class)
        .hasMessageStartingWith("RIALTO_ENDPOINTS: ");
  }

  private Path startLocalCluster() throws IOException {
    Path directory = Files.createDirectory(root.resolve("cluster"));
    Files.createFile(directory.resolve(ClusterFile.NAME));
    CurrentCluster.become(root, directory);
    return directory;
  }

  private String target(String typed) {
    return target(typed.split(" ", -1));
  }

  /** The values of --endpoints and --tls that the subcommand gets. */
  private String target(String... words) {
    List<?> typedCalls =
        RialtoMain.typedCalls().stream().filter(call -> call.name().equals(words[0])).toList();
    CommandLine line =
        typedCalls.isEmpty()
            ? RialtoMain.commandLineFor(words)
            : new CommandLine(CommandLine.Model.CommandSpec.create().name("rialto"))
                .addSubcommand(typedCalls.get(0));
    line.setErr(new PrintWriter(error, true));
    ParseResult parsed = new ClusterVariables(environment, root).applyTo(line).parseArgs(words);
    while (parsed.hasSubcommand()) {
      parsed = parsed.subcommand();
    }
    return value(parsed, "--endpoints") + " " + value(parsed, "--tls");
  }

  private static Object value(ParseResult parsed, String option) {
    return parsed.matchedOptionValue(option, null);
  }
}
