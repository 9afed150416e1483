package io.rialto.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.process.ExitCode;
import io.rialto.quoteproxy.QuoteProxyMain;
import io.rialto.reference.Checkout;
import io.rialto.reference.ConstantDoc;
import io.rialto.reference.GeneratedPage;
import io.rialto.reference.ManualLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Generates docs/reference/exit-codes.md from {@link ExitCode}, the subcommands' help and the
 * launcher.
 */
class ExitCodesReferenceTest {
  private static final Pattern LAUNCHER_CODE =
      Pattern.compile("(?m)^(?:# (.+)\\n)?readonly exit_\\w+=(\\d+)$");

  @Test
  void thePageMatchesTheDefinitions() throws Exception {
    GeneratedPage.named("exit-codes.md", ExitCodesReferenceTest.class)
        .verify(nodes() + tradingSubcommands() + otherSubcommands() + launcher());
  }

  @Test
  void eachCodeOfANodeHasACauseAndARemedy() {
    assertThat(ConstantDoc.of(ExitCode.class))
        .hasSameSizeAs(ExitCode.values())
        .allSatisfy(code -> assertThat(code.markdown()).as(code.name()).contains(".\n\n"));
  }

  private static String nodes() {
    StringBuilder text = new StringBuilder("## Nodes\n");
    for (ConstantDoc code : ConstantDoc.of(ExitCode.class)) {
      text.append("\n### %d %s\n".formatted(((ExitCode) code.value()).number(), code.name()));
      text.append(ManualLinks.in(code.markdown())).append("\n");
    }
    return text.toString();
  }

  private static String tradingSubcommands() throws ClassNotFoundException {
    return ConstantDoc.of(Class.forName("io.rialto.client.cli.ExitCodes")).stream()
        .filter(code -> code.value() instanceof Integer)
        .map(code -> GeneratedPage.row(code.value(), code.markdown()))
        .collect(
            Collectors.joining(
                "",
                "\n## Subcommands\nThese codes apply to the trading subcommands, and to all others"
                    + " that the next section does not list. They tell you whether to retry.\n\n"
                    + GeneratedPage.head("Code", "Meaning"),
                ""));
  }

  /** Subcommands whose help has the same list share their rows. */
  private static String otherSubcommands() {
    CommandLine all = HelpMain.allSubcommands();
    Map<Map<String, String>, List<String>> names = new LinkedHashMap<>();
    below(all)
        .forEach(
            line -> names.computeIfAbsent(codes(line), _ -> new ArrayList<>()).add(name(line)));
    names.remove(Map.<String, String>of());
    names.remove(codes(all.getSubcommands().get("summary")));
    CommandLine quotes = QuoteProxyMain.commandLine();
    names.put(codes(quotes), below(quotes).map(line -> name(line)).toList());

    StringBuilder text = new StringBuilder("\n## Subcommands with codes of their own\n");
    text.append(GeneratedPage.head("Subcommand", "Code", "Meaning"));
    names.forEach(
        (codes, sharing) -> {
          String first = String.join(", ", sharing);
          for (Map.Entry<String, String> code : codes.entrySet()) {
            text.append(
                GeneratedPage.row(first, code.getKey(), GeneratedPage.plain(code.getValue())));
            first = "";
          }
        });
    return text.toString();
  }

  private static String launcher() throws IOException {
    return LAUNCHER_CODE
        .matcher(Files.readString(Checkout.ROOT.resolve("rialto")))
        .results()
        .map(
            code -> {
              assertThat(code.group(1)).as("the comment above %s", code.group()).isNotNull();
              return GeneratedPage.row(code.group(2), code.group(1));
            })
        .collect(
            Collectors.joining(
                "", "\n## The launcher\n" + GeneratedPage.head("Code", "Meaning"), ""));
  }

  private static Map<String, String> codes(CommandLine line) {
    return line.getCommandSpec().usageMessage().exitCodeList();
  }

  private static String name(CommandLine line) {
    return "`" + line.getCommandSpec().qualifiedName().replaceFirst("^rialto ", "") + "`";
  }

  private static Stream<CommandLine> below(CommandLine line) {
    return line.getSubcommands().values().stream()
        .distinct()
        .filter(child -> !child.getCommandSpec().usageMessage().hidden())
        .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
  }
}
