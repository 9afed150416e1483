package io.rialto.workloads.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.cli.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Everything that the verbs do without a cluster. */
class WorkloadVerbsTest {

  @CommandLine.Command(name = "rialto")
  private static final class Launcher {}

  @TempDir private Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter error = new StringWriter();

  @Test
  void generateWritesTheFileAndSaysSoAsJson() throws IOException {
    Path file = folder.resolve("made.txt");
    int exit =
        run(
            "generate",
            "--users",
            "4",
            "--commands",
            "50",
            "--seed",
            "9",
            "--symbols",
            "5",
            "--out",
            file.toString(),
            "--json");
    assertThat(exit).isZero();
    assertThat(Files.readAllLines(file)).hasSize(50).last().asString().startsWith("[50] DUMPLOG,");
    JsonNode json = Json.MAPPER.readTree(out.toString());
    assertThat(json.get("commands").asInt()).isEqualTo(50);
    assertThat(json.get("bytes").asLong()).isEqualTo(Files.size(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ar-EG", "de-DE", "hi-IN-u-nu-deva", "fr-FR"})
  void generateSaysItsFiguresInTheSameDigitsWhateverTheLocale(String tag) {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag(tag));
    try {
      Path file = folder.resolve("made.txt");
      assertThat(run("generate", "--commands", "1000", "--out", file.toString())).isZero();
      assertThat(out.toString()).startsWith("1,000 commands of 100 users in ");
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void generateRefusesWhatIsOutOfBounds() {
    assertThat(run("generate", "--users", "0")).isEqualTo(2);
    assertThat(error.toString()).contains("users 0 is not 1 to 1000000");
    assertThat(run("generate", "--json")).isEqualTo(2);
    assertThat(run("generate", "--commands", "many")).isEqualTo(2);
  }

  @Test
  void aFileThatCannotBeWrittenIsNamed() {
    Path missing = folder.resolve("missing/made.txt");
    assertThat(run("generate", "--out", missing.toString())).isEqualTo(1);
    assertThat(error.toString()).contains("cannot write " + missing, "make it first");
  }

  @Test
  void generateWritesThroughALinkAndLeavesAMode() throws IOException {
    Path target = Files.writeString(folder.resolve("target.txt"), "old");
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
    Path link = Files.createSymbolicLink(folder.resolve("link.txt"), target);
    assertThat(run("generate", "--commands", "50", "--out", link.toString())).isZero();
    assertThat(link).isSymbolicLink();
    assertThat(Files.readAllLines(target)).hasSize(50);
    assertThat(Files.getPosixFilePermissions(target))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aDashIsStandardOutputWhichHoldsOneThing() throws IOException {
    assertThat(run("generate", "--out", "-", "--json")).isEqualTo(2);
    assertThat(error.toString()).contains("--json needs --out FILE");
    Path file = workload("[1] ADD,alice,5\n");
    assertThat(run("replay", file.toString(), "--dump", "-")).isEqualTo(2);
    assertThat(error.toString()).contains("standard output holds the report");
  }

  @Test
  void strictStopsAtAMalformedLineBeforeAnythingIsSent() throws IOException {
    Path file = workload("[1] ADD,alice,5\n[2] ADD,alice,5x\n");
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.setSoTimeout(1);
      assertThat(run("replay", file.toString(), "--strict", "--endpoints", endpoint(node)))
          .isEqualTo(2);
      assertThat(error.toString())
          .contains("malformed line 2", "\"5x\"", "[2] ADD,alice,5x", "nothing was sent");
      assertThat(isCalled(node)).isFalse();
    }
  }

  @Test
  void replayNamesWhatIsWrongWithItsOptions() throws IOException {
    Path file = workload("[1] ADD,alice,5\n");
    assertThat(run("replay", folder.resolve("missing.txt").toString())).isEqualTo(2);
    assertThat(error.toString()).contains("no such file");
    assertThat(run("replay", folder.toString())).isEqualTo(2);
    assertThat(error.toString()).contains("is a directory");
    assertThat(run("replay", file.toString(), "--window", "0")).isEqualTo(2);
    assertThat(error.toString()).contains("window 0 is not 1 to 1024");
    assertThat(run("replay", file.toString(), "--rate", "-1")).isEqualTo(2);
    assertThat(error.toString()).contains("rate -1.0 is not");
    assertThat(run("replay", file.toString(), "--patience", "-1")).isEqualTo(2);
    assertThat(error.toString()).contains("patience -1 is not");
    assertThat(run("replay", file.toString(), "--cluster", folder.toString())).isEqualTo(2);
    assertThat(error.toString()).contains("no cluster in " + folder);
    assertThat(run("replay")).isEqualTo(2);
    assertThat(out.toString()).isEmpty();
  }

  private Path workload(String text) throws IOException {
    return Files.writeString(folder.resolve("workload.txt"), text, StandardCharsets.US_ASCII);
  }

  private int run(String... arguments) {
    CommandLine launcher = new CommandLine(new Launcher());
    WorkloadVerbs.commands().forEach(launcher::addSubcommand);
    launcher.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(error, true));
    return launcher.execute(arguments);
  }

  private static String endpoint(ServerSocket node) {
    return node.getInetAddress().getHostAddress() + ":" + node.getLocalPort();
  }

  private static boolean isCalled(ServerSocket node) throws IOException {
    try {
      node.accept().close();
      return true;
    } catch (SocketTimeoutException nobody) {
      return false;
    }
  }
}
