package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class DumplogVerbTest {

  @TempDir Path directory;
  private ScriptedNode node;
  private String file;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.dump = List.of("<log>", "</log>");
    file = directory.resolve("out.xml").toString();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CommandLineRun run(String... options) {
    Stream<String> first = Stream.of("dumplog", file, "--endpoints", node.endpoint());
    return CommandLineRun.of(Stream.concat(first, Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void theCommandIsSentAndTheLogUpToItWritten() throws IOException {
    CommandLineRun run = run("--json", "--user", "alice");
    assertThat(run.exitCode()).as(run.error()).isZero();
    assertThat(Files.readString(Path.of(file))).isEqualTo("<log></log>");
    assertThat(node.requests.get(0).getCommand().getKind()).isEqualTo(CommandKind.DUMPLOG);
    assertThat(node.requests.get(0).getCommand().getFilename()).isEqualTo(file);
    assertThat(node.requests.get(0).getCommand().getUser()).isEqualTo("alice");
    assertThat(run.out())
        .startsWith("{\"file\":\"" + file + "\",\"user\":\"alice\",\"logIndex\":1,\"bytes\":11,");
    assertOnlyTheFile();
  }

  @Test
  void aDumpOfWhatIsRetainedSaysWhatItLacks() {
    node.deletedUpTo = 5;
    CommandLineRun run = run("--retained", "--json");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("\"deletedUpToLogIndex\":5");
    assertThat(run.error()).contains("incomplete", "log index 5");
  }

  @Test
  void aScriptSetsNoRetentionPeriodWithoutTheFlag() {
    CommandLineRun run =
        CommandLineRun.of("archive", "retention", "30d", "--endpoints", node.endpoint());
    assertThat(run.exitCode()).isEqualTo(ExitCodes.USAGE);
    assertThat(run.error())
        .contains("older than 30d", "access log", "event feeds", "trades", "--yes");
  }

  @Test
  void aDumpOfThePastSendsNoCommand() throws IOException {
    CommandLineRun run = run("--up-to", "17");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("11 bytes up to log index 17");
    assertThat(node.requests).isEmpty();
  }

  @Test
  void aNodeThatGivesNoFieldNamesIsNotPassedOverInSilence() {
    assertThat(run("--up-to", "17").error()).isEmpty();
    assertThat(run("--up-to", "17", "--field-names").error()).contains("added nothing");
    assertThat(run("--assume-schema-from", "1").exitCode()).isEqualTo(2);
    assertThat(run("--field-names", "--assume-schema-from", "0").exitCode()).isEqualTo(2);
  }

  @Test
  void aFailedDumpLeavesTheOldFileAndNothingElse() throws IOException {
    Files.writeString(Path.of(file), "old");
    node.dumpBreaks = true;
    CommandLineRun run = CommandLineRun.onVirtualTime(node, "dumplog", file, "--deadline", "1");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.error()).contains("no dump");
    assertThat(Files.readString(Path.of(file))).isEqualTo("old");
    assertOnlyTheFile();
  }

  @Test
  void aRejectedCommandWritesNothing() {
    node.refusal = () -> ScriptedLog.refusal(ResultCode.UNKNOWN_USER);
    CommandLineRun run = run("--user", "nobody");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(Path.of(file)).doesNotExist();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFileThatCannotBeWrittenIsRefusedBeforeAnythingIsSent() {
    file = directory.resolve("missing").resolve("out.xml").toString();
    CommandLineRun run = run();
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error())
        .contains("cannot write " + file, "no folder " + directory.resolve("missing"));
    assertThat(node.requests).isEmpty();
  }

  @Test
  void aLinkStaysALink() throws IOException {
    Path target = Files.createFile(directory.resolve("target.xml"));
    Files.createSymbolicLink(Path.of(file), target);
    assertThat(run().exitCode()).isZero();
    assertThat(Path.of(file)).isSymbolicLink();
    assertThat(target).hasContent("<log></log>");
  }

  @Test
  void aFileThatCannotTakeAllIsNamedWithTheExitCodeForIt() throws Exception {
    Process maker = new ProcessBuilder("mknod", file, "c", "1", "7").start();
    assumeTrue(maker.waitFor() == 0, "not run: making a device that is always full needs root");
    CommandLineRun run = run();
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).startsWith("dumplog: cannot write " + file + ": ");
  }

  @Tag("full")
  @Test
  void aDashIsStandardOutputWhichThenHoldsNothingButTheLog() throws Exception {
    Process rialto =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                CommandLineRun.class.getName(),
                "dumplog",
                "-",
                "--deadline",
                "100",
                "--endpoints",
                node.endpoint())
            .directory(directory.toFile())
            .redirectError(directory.resolve("error").toFile())
            .start();
    assertThat(rialto.getInputStream().readAllBytes()).asString().isEqualTo("<log></log>");
    assertThat(rialto.waitFor()).isZero();
    assertThat(directory.resolve("error")).content().contains("11 bytes up to log index 1");
    assertThat(directory.resolve("-")).doesNotExist();
  }

  @Test
  void aDashAndJsonWouldMixOnStandardOutput() {
    file = "-";
    CommandLineRun run = run("--json");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).contains("--json needs a file");
    assertThat(node.requests).isEmpty();
  }

  @Test
  void anIndexBelowOneIsAUsageError() {
    assertThat(run("--up-to", "0").exitCode()).isEqualTo(2);
  }

  private void assertOnlyTheFile() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(Path.of(file));
    }
  }
}
