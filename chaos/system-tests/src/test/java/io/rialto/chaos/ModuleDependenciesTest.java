package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which modules' production code may use chaos and admin (docs/coding/layout.md). */
class ModuleDependenciesTest {
  private static final Path ROOT = BuiltPrograms.root();

  @Test
  void onlyTheMainClassUsesChaos() throws IOException {
    assertThat(modulesThatImport("io.rialto.chaos."))
        .filteredOn(module -> !module.startsWith("chaos/"))
        .containsExactly("distribution");
  }

  @Test
  void noReleasedArtifactUsesAdmin() throws IOException {
    assertThat(modulesThatImport("io.rialto.admin."))
        .filteredOn(module -> !module.startsWith("chaos/"))
        .containsExactlyInAnyOrder("client/admin", "distribution");
    assertThat(ROOT.resolve("client/bundle/pom.xml"))
        .content()
        .doesNotContain("<artifactId>admin<");
  }

  private static List<String> modulesThatImport(String prefix) throws IOException {
    List<Path> modules;
    try (Stream<Path> folders = Files.walk(ROOT, 2)) {
      modules =
          folders.filter(folder -> Files.isDirectory(folder.resolve("src/main/java"))).toList();
    }
    List<String> importing = new ArrayList<>();
    for (Path module : modules) {
      if (anySourceContains(module.resolve("src/main/java"), "import " + prefix)) {
        importing.add(ROOT.relativize(module).toString());
      }
    }
    return importing;
  }

  private static boolean anySourceContains(Path folder, String text) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }
}
