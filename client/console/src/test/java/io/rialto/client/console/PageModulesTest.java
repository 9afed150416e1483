package io.rialto.client.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.browser.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the tests of the page's pure modules, as {@code npm test} does. They need only Node.js. */
@Timeout(120)
@Tag("full")
@Tag("suite-console")
class PageModulesTest {

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(Path.of("src/test/page"))) {
      return all.filter(file -> file.toString().endsWith(".test.mjs")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void itsTestsPass(Path file) throws IOException, InterruptedException {
    Process node =
        new ProcessBuilder(Chromium.node().toString(), "--test", file.toString())
            .redirectErrorStream(true)
            .start();
    String report = new String(node.getInputStream().readAllBytes(), UTF_8);

    assertThat(node.waitFor()).as(report).isZero();
  }
}
