package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.cli.ReadingSubcommands;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ReadingSubcommandsTest {
  @ParameterizedTest
  @CsvSource({
    "summary --all, true",
    "orders list ann, true",
    "cluster status, true",
    "cluster symbols, true",
    "dumplog file, true",
    "add --help, true",
    "add ann 5, false",
    "cluster down, false",
    "users link, false"
  })
  void whatIsNotKnownToOnlyReadCountsAsAChange(String words, boolean onlyReads) {
    String[] arguments = words.split(" ", -1);
    CommandLine line = RialtoMain.commandLineFor(arguments);
    line.parseArgs(arguments);
    assertThat(ReadingSubcommands.hasRun(line)).isEqualTo(onlyReads);
  }
}
