package io.rialto.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
  @Test
  void aWriterThatStaysOpenGoesOnInTheEmptiedFileAndFourOlderOnesAreKept(@TempDir Path directory)
      throws IOException {
    Path log = directory.resolve("n1.log");
    try (OutputStream out =
        Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (char line = 'a'; line <= 'm'; line++) {
        out.write(line);
        LogRotation.rotate(log, 1);
      }
    }

    assertThat(log).hasContent("m");
    assertThat(directory.resolve("n1.log.1")).hasContent("kl");
    assertThat(directory.resolve("n1.log.4")).hasContent("ef");
    assertThat(directory.resolve("n1.log.5")).doesNotExist();
  }
}
