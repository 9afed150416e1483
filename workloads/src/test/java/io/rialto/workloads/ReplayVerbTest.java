package io.rialto.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.cli.Json;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.ResultCode;
import io.rialto.workloads.cli.VirtualReplay;
import io.rialto.workloads.cli.WorkloadVerbs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** The verb replay against a real server of the contract: what it prints, and its exit codes. */
@Timeout(120)
class ReplayVerbTest {

  private static final String WORKLOAD =
      "[1] ADD,alice,5\n[2] ADD,alice,-5\n[3] COMMIT_BUY,alice\n[4] DUMPLOG,./testLOG\n";

  @CommandLine.Command(name = "rialto")
  private static final class Launcher {}

  @TempDir private Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter error = new StringWriter();
  private ScriptedTrading server;
  private boolean onVirtualTime;

  @BeforeEach
  void start() throws IOException {
    server = new ScriptedTrading();
    server.dump("<log><userCommand/></log>");
  }

  @AfterEach
  void stop() throws InterruptedException {
    server.stop();
  }

  @Test
  void aFileWhoseWellFormedLinesAreAnsweredEndsWithZeroAndOneJsonObject() throws IOException {
    assertThat(replay("--json")).isZero();
    JsonNode json = Json.MAPPER.readTree(out.toString());
    assertThat(out.toString().lines()).hasSize(1);
    assertThat(json.get("commands").asInt()).isEqualTo(4);
    assertThat(json.get("wellFormed").asInt()).isEqualTo(3);
    assertThat(json.get("malformed").asInt()).isEqualTo(1);
    assertThat(json.get("answered").asInt()).isEqualTo(3);
    assertThat(json.at("/dump/events").asInt()).isEqualTo(1);
    assertThat(error.toString())
        .contains("malformed line 2: amount \"-5\" is out of range", "[2] ADD,alice,-5");
  }

  @Test
  void itWarnsOnlyWhereItUsesAPriceBudget() throws IOException {
    assertThat(replay()).isZero();
    assertThat(error.toString()).doesNotContain("price budget");

    NodeStatus.Builder status = NodeStatus.newBuilder();
    status.getQuotesBuilder().getHealthBuilder().getHttpSourceBuilder();
    server.status = status.build();

    assertThat(replay()).isZero();
    assertThat(error.toString()).contains("price budget");
  }

  @Test
  void forPeopleItIsATable() throws IOException {
    Path dump = folder.resolve("dump.xml");
    assertThat(replay("--dump", dump.toString())).isZero();
    assertThat(out.toString())
        .contains("ADD", "COMMIT_BUY", "3 of 3 answered", "malformed 1", "Next: ./rialto");
    assertThat(dump).hasContent("<log><userCommand/></log>");
  }

  @Test
  void aLineThatIsNotAnsweredMakesTheExitCodeOne() throws IOException {
    server.answerAtOnce(
        command ->
            command.getCommand().getNumber() == 3
                ? server.of(ResultCode.QUOTE_UNAVAILABLE)
                : server.done());
    onVirtualTime = true;
    assertThat(replay("--json", "--patience", "1")).isEqualTo(1);
    JsonNode json = Json.MAPPER.readTree(out.toString());
    assertThat(json.get("givenUp").asInt()).isEqualTo(1);
    assertThat(json.get("answered").asInt()).isEqualTo(2);
    assertThat(error.toString()).contains("line 3 not answered: ");
  }

  @Test
  void aReplayThatFindsNoRoomForASessionNamesTheLimitAndIsNotDone() throws IOException {
    server.openingSessions = ResultCode.SESSION_LIMIT;
    assertThat(replay("--json")).isEqualTo(1);
    JsonNode json = Json.MAPPER.readTree(out.toString());
    assertThat(json.get("givenUp").asInt()).isEqualTo(3);
    assertThat(json.get("answered").asInt()).isZero();
    assertThat(error.toString())
        .contains("line 1 not answered: SESSION_LIMIT", "limit of open sessions");
  }

  @Test
  void aMalformedLineRefusesTheFileEvenBehindAnAmountOutOfRange() throws IOException {
    String text = "ADD,ann,-5\nADD,ann,5\nADD,ann,1O00.00\nCOMMIT_BUY,ann\n";
    assertThat(replayText(text)).isEqualTo(2);
    assertThat(replayText(text, "--strict")).isEqualTo(2);
    assertThat(server.sessions).hasValue(0);
    assertThat(server.arrivals).isEmpty();
    assertThat(error.toString()).contains("malformed line 3", "nothing was sent", "--no-strict");
    assertThat(replayText(text, "--no-strict")).isZero();
    assertThat(server.arrivals).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "ADD,a,-73280.58 > 0",
        "ADD,a,0.00 > 0",
        "BUY,a,ABC,10000000000.01 > 0",
        "ADD;a;-1.234,50 > 0",
        "ADD,a,--5 > 2",
        "ADD,a,-5x > 2",
        "ADD,a,0.001 > 2",
        "BUY,a,A?C,-5 > 2",
      })
  void onlyAnAmountOutOfRangeIsSkipped(String line, int exitCode) throws IOException {
    assertThat(replayText("ADD,a,5\n" + line + "\n")).isEqualTo(exitCode);
    assertThat(error.toString()).contains("malformed line 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "'' > workload.txt is empty",
        "'\n ,,\n' > workload.txt is empty",
        "'ADD|a|5\nADD|b|6\nBUY|a|S|1' > holds no command in 3 lines; the first is line 1: unknown",
        "'ADD,a,53631,58\nADD,b,17,50\nCOMMIT_BUY,a' > the first amount can be read in two ways: line 1",
      })
  void aFileThatCannotBeReadAsAWholeIsOneMessageAndNothingIsSent(String text, String cause)
      throws IOException {
    assertThat(replayText(text.replace("\\n", "\n"), "--json")).isEqualTo(2);
    assertThat(error.toString().lines()).singleElement().asString().contains(cause);
    assertThat(out.toString()).isEmpty();
    assertThat(server.sessions).hasValue(0);
  }

  @Test
  void linesAreNamedByTheirPlaceInTheFileWithTheirNumberBeside() throws IOException {
    server.answerAtOnce(
        command ->
            command.getCommand().getNumber() == 9
                ? server.of(ResultCode.QUOTE_UNAVAILABLE)
                : server.done());
    String text = "\n\n[1] ADD,a,1\n[2] ADD,a,x\n[9] COMMIT_BUY,a\nADD,a,y\n";
    onVirtualTime = true;
    assertThat(replayText(text, "--json", "--no-strict", "--patience", "1")).isEqualTo(1);
    assertThat(error.toString())
        .contains("malformed line 4 [2]: ", "malformed line 6: ", "line 5 [9] not answered: ");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "named pipes were tried only on Linux")
  void aPipeIsReplayedOnceItHoldsACommand() throws Exception {
    assertThat(replayPiped("ADD|a|5\nADD|b|6\n")).isEqualTo(2);
    assertThat(error.toString().lines()).singleElement().asString().contains("in 2 lines");
    assertThat(server.sessions).hasValue(0);
    assertThat(replayPiped("AD,a,1\nADD,a,5\nADD,a,7\n")).isEqualTo(2);
    assertThat(server.sessions).hasValue(0);
    assertThat(replayPiped("AD,a,1\nADD,a,5\nADD,a,7\n", "--no-strict")).isZero();
    assertThat(error.toString()).contains("malformed line 1: unknown command");
    assertThat(server.arrivals).hasSize(2);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "named pipes were tried only on Linux")
  void aPipeStopsAtAMalformedLine() throws Exception {
    assertThat(replayPiped("ADD,a,1\nADD,a,-2\nADD,a,3\nADD,a,x\nADD,a,5\n")).isEqualTo(1);
    assertThat(error.toString()).contains("stopped at the malformed line 4");
    assertThat(out.toString()).contains("2 of 2 answered");
    assertThat(server.arrivals).hasSize(2);
  }

  private int replayPiped(String text, String... options) throws Exception {
    Path pipe = folder.resolve("pipe");
    Files.deleteIfExists(pipe);
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    CompletableFuture<Path> written =
        CompletableFuture.supplyAsync(() -> write(pipe, text), task -> new Thread(task).start());
    int exit = run(pipe, options);
    written.join();
    return exit;
  }

  private static Path write(Path file, String text) {
    try {
      return Files.writeString(file, text, StandardCharsets.US_ASCII, StandardOpenOption.WRITE);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private int replay(String... options) throws IOException {
    return replayText(WORKLOAD, options);
  }

  private int replayText(String text, String... options) throws IOException {
    Path file = folder.resolve("workload.txt");
    return run(Files.writeString(file, text, StandardCharsets.US_ASCII), options);
  }

  private int run(Path file, String... options) {
    CommandLine launcher = new CommandLine(new Launcher());
    if (onVirtualTime) {
      launcher.addSubcommand(VirtualReplay.against(server));
    } else {
      WorkloadVerbs.commands().forEach(launcher::addSubcommand);
    }
    launcher.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(error, true));
    String[] arguments = new String[options.length + 4];
    arguments[0] = "replay";
    arguments[1] = file.toString();
    arguments[2] = "--endpoints";
    arguments[3] = server.endpoint();
    System.arraycopy(options, 0, arguments, 4, options.length);
    return launcher.execute(arguments);
  }
}
