package io.rialto.launcher;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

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
        "users add @~options",
        "users add -- @~call",
        "price @~word",
        "add @~word 5",
        "quote alice @~word",
        "summary @~word",
        "watch alice @~word",
        "events @~word",
        "events -- @~options",
        "certs tls --client @~word",
        "inspect n1 --account @~word",
        "backup to --as @~word",
        "console --environment @~word"
      })
  void aUsersTextStaysText(String typed) {
    assertThat(parsed(typed)).containsExactly(words(typed));
  }

  @ParameterizedTest
  @CsvSource({
    "backup @~word, backup private",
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
    "price @~options @~word, price --endpoints a:1 @~word",
    "price ABC --endpoints @~word, price ABC --endpoints private",
    "users add @@bob, users add @bob"
  })
  void anOptionFileIsRead(String typed, String meant) {
    assertThat(parsed(typed)).containsExactly(words(meant));
  }

  @Test
  void theLauncherKeepsText() {
    CommandLine line =
        RialtoMain.commandLineFor("price").setOut(new PrintWriter(new StringWriter()));
    String[] typed = words("price @~wide --help --endpoints a:1");

    assertThat(RialtoMain.execute(line, typed)).isZero();
    assertThat(line.getParseResult().expandedArgs()).containsExactly(typed);
  }

  @Test
  void anyCommandLineIsAtMostEscaped() {
    String[] pool =
        words(
            "transfers deposit add watch --memo --memo=@x --json -- - = @ @@x @\0 @~ @~word @~options 5");
    for (int seed = 0; seed < 2_000; seed++) {
      String[] typed =
          new Random(seed)
              .ints(seed % 8, 0, pool.length)
              .mapToObj(i -> pool[i])
              .toArray(String[]::new);

      assertThat(unescaped(OptionFiles.resolve(all, typed)))
          .as("seed %d", seed)
          .isEqualTo(unescaped(typed));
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
