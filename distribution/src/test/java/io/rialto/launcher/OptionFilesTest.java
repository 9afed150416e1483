package io.rialto.launcher;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rialto.client.cli.OptionFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Which arguments are option files. In the cases, {@code ~} is a directory with some files. */
class OptionFilesTest {

  @TempDir private static Path folder;
  private static CommandLine all;

  @BeforeAll
  static void write() throws IOException {
    all = RialtoMain.commandLine();
    RialtoMain.typedCalls().forEach(all::addSubcommand);
    Files.writeString(folder.resolve("word"), "private\n");
    Files.writeString(folder.resolve("options"), "# mine\n--endpoints a:1\n");
    Files.writeString(folder.resolve("wide"), "--endpoints a:1\r\n", UTF_16);
    Files.writeString(folder.resolve("deposit"), "alice 5\n");
    Files.writeString(folder.resolve("call"), "bob --endpoints a:1\n");
    Files.writeString(folder.resolve("fields"), "--field fills=next-price\n");
    Files.writeString(folder.resolve("empty"), "# nothing\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "transfers deposit alice 5 --memo @~word",
        "transfers deposit alice 5 --memo @~options",
        "transfers deposit alice 5 --memo @~wide",
        "make-transfer id deposit 5 @~options",
        "keys create @~word --scope read",
        "make-transfer -- id deposit 5 @~word",
        "transfers deposit alice 5 --client-id @~missing",
        "transfers deposit alice 5 --client-id @~",
        "transfers deposit alice 5 --client-id=@~missing",
        "make-transfer --field memo=@~word --field client_id=@~word",
        "make-transfer id deposit 5 @~word --field x=1",
        "set-rules 1 @~word",
        "set-rules @~deposit",
        "add @~missing 5",
        "backup -- @~word",
        "console --environment @~word"
      })
  void aUsersTextStaysText(String typed) {
    assertThat(parsed(typed)).containsExactly(words(typed));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "users add @~options",
        "users add -- @~call",
        "add @~word 5",
        "add -- @~word 5",
        "transfers deposit @~word 5",
        "make-transfer id deposit 5 memo --user @~word",
        "list-transfers @~word - - 1",
        "summary @~word",
        "watch alice @~word",
        "events @~word",
        "events -- @~options",
        "certs tls --client @~word",
        "inspect n1 --account @~word",
        "backup to --as @~word"
      })
  void aUserNameThatNamesAFileIsRefusedUnlessItIsEscaped(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parsed(typed))
        .withMessageContaining("names a file");
    assertThat(parsed(typed.replace("@", "@@"))).containsExactly(words(typed));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "transfers deposit alice 5 --client-id @~word",
        "add alice 5 --request-id @~word",
        "transfers deposit alice 5 --client-id=@~word",
        "make-transfer @~word deposit 5 memo",
        "make-transfer -- @~word deposit 5 memo",
        "orders cancel @~word",
        "invitations revoke @~word",
        "events --after @~word",
        "price @~word",
        "quote alice @~word"
      })
  void anIdOrSymbolIsReadFromItsFile(String typed) {
    assertThat(parsed(typed)).containsExactly(words(typed.replaceFirst("[ =]@~word", " private")));
  }

  @Test
  void anEmptyFileDoesNotMakeTheNextArgumentTheId() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parsed("transfers deposit --client-id @~empty alice 5"))
        .withMessageContaining("empty is empty");
  }

  @ParameterizedTest
  @CsvSource({
    "backup @~word, backup private",
    "archive set --after 1d --to @~word, archive set --after 1d --to private",
    "console @~wide, console --endpoints a:1",
    "add @~options alice 5, add --endpoints a:1 alice 5",
    "add alice 5 @~wide, add alice 5 --endpoints a:1",
    "add @~deposit, add alice 5",
    "transfers deposit @~deposit, transfers deposit alice 5",
    "events @~options, events --endpoints a:1",
    "users add @~call, users add bob --endpoints a:1",
    "commit-buy @~call, commit-buy bob --endpoints a:1",
    "events @~empty, events",
    "summary --all @~options, summary --all --endpoints a:1",
    "price @~options -- ABC, price --endpoints a:1 -- ABC",
    "price @~options @~word, price --endpoints a:1 private",
    "price ABC --endpoints @~word, price ABC --endpoints private",
    "make-transfer @~options --field memo=x, make-transfer --endpoints a:1 --field memo=x",
    "make-transfer id @~deposit memo, make-transfer id alice 5 memo",
    "settle-symbol @~deposit 7, settle-symbol alice 5 7",
    "set-rules 1 @~options, set-rules 1 --endpoints a:1",
    "set-rules @~fields, set-rules --field fills=next-price",
    "users add @@bob, users add @bob"
  })
  void anOptionFileIsRead(String typed, String meant) {
    assertThat(parsed(typed)).containsExactly(words(meant));
  }

  @Test
  void theLauncherKeepsText() {
    CommandLine line =
        RialtoMain.commandLineFor("keys").setOut(new PrintWriter(new StringWriter()));
    String[] typed = words("keys create @~wide --help --endpoints a:1");

    assertThat(RialtoMain.execute(line, typed)).isZero();
    assertThat(line.getParseResult().expandedArgs()).containsExactly(typed);
  }

  @Test
  void anyCommandLineIsAtMostEscapedOrRefused() {
    String[] pool =
        words(
            "transfers deposit add watch --memo --memo=@x --json -- - = @ @@x @\0 @~ @~word @~options 5");
    for (int seed = 0; seed < 2_000; seed++) {
      String[] typed =
          new Random(seed)
              .ints(seed % 8, 0, pool.length)
              .mapToObj(i -> pool[i])
              .toArray(String[]::new);

      try {
        assertThat(unescaped(OptionFiles.resolve(all, typed)))
            .as("seed %d", seed)
            .isEqualTo(unescaped(typed));
      } catch (IllegalArgumentException refused) {
        assertThat(refused).as("seed %d", seed).hasMessageContaining("names a file");
      }
    }
  }

  private static List<String> unescaped(String[] words) {
    return Stream.of(words).map(word -> word.replaceFirst("^@@", "@")).toList();
  }

  private static List<String> parsed(String typed) {
    return all.parseArgs(OptionFiles.resolve(all, words(typed))).expandedArgs();
  }

  private static String[] words(String line) {
    return Stream.of(line.split(" ", -1))
        .map(word -> word.replace("~", folder + "/"))
        .toArray(String[]::new);
  }
}
