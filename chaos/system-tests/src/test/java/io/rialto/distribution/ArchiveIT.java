package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The archive, unpacked. */
class ArchiveIT {
  private static final String SOMEBODY = "12345:12345";
  private static final Pattern LIBRARY =
      Pattern.compile("\\((.*?)\\) .*\\([^:()]+:([^:]+):([^ ]+) - ");

  private static Path folder;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    Path archive = Box.built(".tar.gz");
    folder = archive.resolveSibling(archive.getFileName().toString().replace(".tar.gz", ""));
    Process tar =
        new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", folder.getParent().toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
  }

  @Test
  @Tag("full")
  void theDemoRunsInAnEmptyContainerForSomebodyWhoMayWriteNowhereButToTmp()
      throws IOException, InterruptedException {
    try (Box box =
        Box.start(
            baseImage(),
            "--read-only",
            "--tmpfs",
            "/tmp:exec",
            "--volume",
            folder + ":/opt/rialto:ro")) {
      assertThat(box.run(SOMEBODY, "echo >/opt/rialto/here").exitCode()).isNotZero();

      assertThat(box.ok(SOMEBODY, "cd /tmp && /opt/rialto/rialto demo"))
          .contains("Nothing was lost, nothing was doubled.");
    }
  }

  @Test
  void everyLibraryHasItsLicenceBesideIt() throws IOException {
    Path licences = folder.resolve("licences");
    String others = Files.readString(licences.resolve("OTHERS.txt"));
    List<String> libraries =
        Files.readAllLines(licences.resolve("THIRD-PARTY.txt")).stream()
            .filter(line -> line.startsWith("     ("))
            .toList();

    assertThat(libraries).isNotEmpty();
    assertThat(libraries)
        .allSatisfy(
            line -> {
              Matcher library = LIBRARY.matcher(line);
              assertThat(library.find()).isTrue();
              String text = "texts/" + library.group(2) + "-" + library.group(3) + "-jar";
              assertThat(
                      library.group(1).contains("Apache")
                          || others.contains(library.group(2))
                          || Files.isDirectory(licences.resolve(text)))
                  .isTrue();
            });
  }

  /** What the image of the programs starts from. */
  private static String baseImage() throws IOException {
    return Files.readAllLines(folder.resolve("Dockerfile")).stream()
        .filter(line -> line.startsWith("FROM "))
        .findFirst()
        .orElseThrow()
        .substring("FROM ".length());
  }
}
