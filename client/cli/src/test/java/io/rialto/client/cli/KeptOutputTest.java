package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptOutputTest {
  @TempDir Path folder;

  @Test
  void anInheritedJournalVariableCountsOnlyForTheStreamThatItNames() throws IOException {
    Path journal = Files.createFile(folder.resolve("journal"));
    Path terminal = Files.createFile(folder.resolve("terminal"));
    String stream =
        Files.getAttribute(journal, "unix:dev") + ":" + Files.getAttribute(journal, "unix:ino");

    assertThat(KeptOutput.isStream(stream, journal)).isTrue();
    assertThat(KeptOutput.isStream(stream, terminal)).isFalse();
    assertThat(KeptOutput.isStream(stream, folder.resolve("unknown"))).isTrue();
  }
}
