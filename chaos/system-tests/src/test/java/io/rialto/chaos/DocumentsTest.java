package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What documents point to is there: a promise's test, a link's page. */
class DocumentsTest {
  private static final Path ROOT = BuiltPrograms.root();
  private static final Pattern TEST =
      Pattern.compile("`([A-Z][A-Za-z0-9]*(?:Test|IT))(?:\\.(\\w+))?`");
  private static final Pattern PROMISE = Pattern.compile("(?m)^\\| (P\\d) \\|(.*)$");
  private static final Pattern CLASS_OUTSIDE_THE_GATE =
      Pattern.compile("(?m)^@Tag\\(\"(extended|suite-)");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]*)(?:#([^)\\s]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern PAGE = Pattern.compile("\\b(docs/[a-z/-]+\\.md)(?:#([a-z0-9-]+))?");

  @Test
  void everyTestThatADocumentNamesExists() throws IOException {
    List<Path> tests = files("src/test/java", ".java");
    List<String> missing = new ArrayList<>();
    for (Path document : documents()) {
      for (MatchResult named : matches(TEST, document)) {
        if (tests.stream().noneMatch(file -> holds(file, named.group(1), named.group(2)))) {
          missing.add(ROOT.relativize(document) + " names " + named.group());
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void everyTestOfAPromiseRunsWithThePromisesCommand() throws IOException {
    List<Path> tests = files("src/test/java", ".java");
    List<String> missing = new ArrayList<>();
    List<MatchResult> rows = matches(PROMISE, ROOT.resolve("docs/concepts/guarantees.md"));
    assertThat(rows).hasSize(8);
    for (MatchResult row : rows) {
      String tag = "@Tag(\"" + row.group(1) + "\")";
      for (MatchResult named : TEST.matcher(row.group(2)).results().toList()) {
        for (Path file : tests) {
          if (file.getFileName().toString().equals(named.group(1) + ".java")
              && !Files.readString(file).contains(tag)) {
            missing.add(named.group(1) + " lacks " + tag);
          }
        }
      }
      if (!row.group(2).contains("./mvnw verify -Dgroups=" + row.group(1) + "`")) {
        missing.add(row.group(1) + " lacks its command");
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void everyMainTestOfAGuaranteeIsInTheGate() throws IOException {
    List<String> named =
        matches(TEST, ROOT.resolve("docs/concepts/guarantees.md")).stream()
            .map(test -> test.group(1) + ".java")
            .toList();
    assertThat(files("src/test/java", ".java"))
        .filteredOn(file -> named.contains(file.getFileName().toString()))
        .isNotEmpty()
        .allSatisfy(file -> assertThat(matches(CLASS_OUTSIDE_THE_GATE, file)).isEmpty());
  }

  @Test
  void everyLinkInADocumentLeadsSomewhere() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path document : documents()) {
      for (MatchResult link : matches(LINK, document)) {
        String target = link.group(1);
        Path page = target.isEmpty() ? document : document.resolveSibling(target);
        if (!target.contains("://") && !resolves(page, link.group(2))) {
          broken.add(ROOT.relativize(document) + " links to " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  /** Released alerts link to metrics.md#alerts, as today's do. */
  @Test
  void everyPageThatAnAlertOrAMessageNamesExists() throws IOException {
    List<Path> sources = new ArrayList<>(files("src/main", ".java"));
    sources.add(ROOT.resolve("distribution/monitoring/alerts.yml"));
    List<String> broken = new ArrayList<>();
    for (Path source : sources) {
      for (MatchResult named : matches(PAGE, source)) {
        if (!resolves(ROOT.resolve(named.group(1)), named.group(2))) {
          broken.add(ROOT.relativize(source) + " names " + named.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    Path index = ROOT.resolve("docs/README.md");
    List<Path> listed =
        matches(LINK, index).stream().map(link -> index.resolveSibling(link.group(1))).toList();
    assertThat(files("docs", ".md")).filteredOn(page -> !page.equals(index)).isSubsetOf(listed);
  }

  /** Anchors are made from headings as GitHub makes them; null is the page's top. */
  private static boolean resolves(Path page, String anchor) throws IOException {
    if (anchor == null || !Files.exists(page)) {
      return Files.exists(page);
    }
    return HEADING
        .matcher(CODE_BLOCK.matcher(Files.readString(page)).replaceAll(""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
        .anyMatch(words -> words.replace(' ', '-').equals(anchor));
  }

  private static List<Path> documents() throws IOException {
    List<Path> documents = new ArrayList<>(files("docs", ".md"));
    documents.add(ROOT.resolve("README.md"));
    documents.add(ROOT.resolve("CONTRIBUTING.md"));
    documents.add(ROOT.resolve("CHANGELOG.md"));
    documents.add(ROOT.resolve("SECURITY.md"));
    return documents;
  }

  /** Files below a folder of this name, of the root or of a module. */
  static List<Path> files(String folder, String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    List<Path> places;
    try (Stream<Path> modules = Files.walk(ROOT, 2)) {
      // The lint compiles a copy of the checkout there, and deletes it meanwhile.
      places =
          modules
              .filter(module -> !module.startsWith(ROOT.resolve("target")))
              .filter(module -> Files.exists(module.resolve("pom.xml")))
              .toList();
    }
    for (Path place : places) {
      if (Files.isDirectory(place.resolve(folder))) {
        try (Stream<Path> below = Files.walk(place.resolve(folder))) {
          below.filter(file -> file.toString().endsWith(suffix)).forEach(found::add);
        }
      }
    }
    return found;
  }

  private static List<MatchResult> matches(Pattern pattern, Path document) throws IOException {
    Matcher matcher = pattern.matcher(Files.readString(document));
    return matcher.results().toList();
  }

  private static boolean holds(Path file, String type, String method) {
    if (!file.getFileName().toString().equals(type + ".java")) {
      return false;
    }
    try {
      return method == null || Files.readString(file).contains(" " + method + "(");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
