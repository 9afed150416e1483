package io.rialto.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class DataFileTest {
  private static final Set<String> NO_DATA_DIRECTORIES =
      Set.of("archive.zip", "backup.zip", "certificates.zip");

  /** Log segments, and the files of snapshots and databases. */
  private static final String CONTENTS =
      "raft/[^/]+/((current|backup)/log_.*|sm/\\d+_\\d+/.*)|live/[^/]+/db-\\d+/.*";

  @Test
  void itListsEveryFileThatAReleaseHasWritten() throws IOException {
    List<String> written = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".zip") && !NO_DATA_DIRECTORIES.contains(name)) {
          try (ZipFile zip = new ZipFile(file.toFile())) {
            zip.stream()
                .filter(e -> !e.isDirectory())
                .map(ZipEntry::getName)
                // A fixture of three voters has a folder for each.
                .map(path -> path.replaceFirst("^n[123]/", ""))
                .forEach(written::add);
          }
        }
      }
    }

    assertThat(written)
        .contains("DISPUTED", "admission")
        .allMatch(path -> path.matches(CONTENTS) || isListed(path));
  }

  @Test
  void itListsTheSameFilesAsTheReference() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/files.md"));
    int start = page.indexOf("## Node data directory");
    String section = page.substring(start, page.indexOf("\n## ", start));
    List<String> documented =
        section
            .lines()
            .filter(line -> line.startsWith("| `"))
            .map(row -> row.substring(0, row.indexOf(" | ")))
            .flatMap(cell -> Pattern.compile("`(.+?)(/<group>)?/?`").matcher(cell).results())
            .map(found -> found.group(1))
            .toList();

    assertThat(documented).allMatch(DataFileTest::isListed);
    assertThat(DataFile.values())
        .allSatisfy(
            file -> assertThat(section).containsPattern("[`/]" + file.fileName() + "[`/<]"));
  }

  @Test
  void aRebuildMovesTheStateFirstAndTheLogAndVoteLast() {
    assertThat(DataFile.with(DataFile.Trait.SET_ASIDE))
        .startsWith(DataFile.LIVE)
        .endsWith(DataFile.RAFT);
  }

  private static boolean isListed(String path) {
    return Stream.of(DataFile.values())
        .anyMatch(file -> path.matches(file.pattern().replaceAll("<group>|\\*", "[^/]+")));
  }
}
