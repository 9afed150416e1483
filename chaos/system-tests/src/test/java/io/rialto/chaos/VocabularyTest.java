package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Messages and dashboards use the manual's terms, which docs/reference/glossary.md lists. */
class VocabularyTest {
  private static final Pattern PRIVATE_TERM =
      Pattern.compile(
          "(?i)(?<![-\\w./])(?<!state )(?<!virtual )(?<!cache )"
              + "(verbs?|machines?|engines?|chassis|life(?! cycle)|lives|log-ins?|authorit(y|ies)"
              + "|promises?|hits|rows of form|under way|cut off|processor time|stands still|anew"
              + "|mend(s|ed)?|cluster is (closed|open))(?![-\\w/=(])");

  /** A comment, a character, a text block (group 1) or a string (group 2). */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)//[^\n]*|/\\*.*?\\*/|'(?:\\\\.|[^'\\\\])++'"
              + "|\"\"\"(.*?)\"\"\"|\"((?:[^\"\\\\\n]++|\\\\.)*+)\"");

  /** Where a text block or a sum of strings continues on the next line. */
  private static final Pattern LINE_JOIN = Pattern.compile("\\\\\n *|\"\n *\\+ \"");

  /** These enter replicated state or a signature, so they can never change. */
  private static final List<String> FROZEN =
      List.of(
          "Contract.java: the machine failed: ",
          "OperationDesk.java:  has changed since that log-in, or is no user",
          "OperationDesk.java: this cluster is closed",
          "RequestCredentials.java: machine ");

  @Test
  void noJavaMessageHasAPrivateTerm() throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> sources = new ArrayList<>(DocumentsTest.files("src/main/java", ".java"));
    // `rialto simulate` prints these.
    sources.addAll(DocumentsTest.files("src/test/java/io/rialto/node/simulation", ".java"));
    for (Path source : sources) {
      TOKEN
          .matcher(LINE_JOIN.matcher(Files.readString(source)).replaceAll(""))
          .results()
          .map(token -> token.group(1) != null ? token.group(1) : token.group(2))
          .filter(text -> text != null && text.contains(" ") && PRIVATE_TERM.matcher(text).find())
          .forEach(text -> found.add(source.getFileName() + ": " + text));
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(FROZEN);
  }

  @Test
  void noDashboardOrAlertHasAPrivateTerm() throws IOException {
    for (String name : List.of("dashboard.json", "alerts.yml")) {
      Path file = BuiltPrograms.root().resolve("distribution/monitoring/" + name);
      assertThat(Files.readAllLines(file)).noneMatch(PRIVATE_TERM.asPredicate());
    }
  }
}
