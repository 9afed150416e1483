package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CliReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/cli.md");
  private static final String MARKER =
      "<!-- CliReferenceTest generates the rest from the subcommands' help. -->\n";

  @Test
  void thePageMatchesTheSubcommands() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).contains(MARKER);
    String introduction = page.substring(0, page.indexOf(MARKER));

    Path current =
        Files.writeString(
            Path.of("target/cli.md"),
            introduction + MARKER + "\n" + new CliReference(HelpMain.allSubcommands()).markdown());

    assertThat(PAGE)
        .as("to update it: cp distribution/target/cli.md docs/reference")
        .hasSameTextualContentAs(current);
  }

  @Test
  void indentedLinesOfADescriptionBecomeAList() {
    CommandLine all = HelpMain.allSubcommands();
    all.getSubcommands()
        .get("experiments")
        .getCommandSpec()
        .usageMessage()
        .description("Measures.", "They are:", "  a  first *", "  b  second", "Takes", "minutes.");

    assertThat(new CliReference(all).markdown())
        .contains(
            """
            ### rialto experiments
            Measures. They are:

            * a: first \\*
            * b: second

            Takes minutes.
            """);
  }
}
