package io.rialto.admin.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaltLineTest {

  private static final String HALT =
      "12:00 ERROR halting with exit code 35 (DIVERGED): n2 differs\n";

  @TempDir private Path folder;

  private Optional<String> of(String log) throws IOException {
    return HaltLine.of(Files.writeString(folder.resolve("n2.log"), log));
  }

  @Test
  void aNodeThatHaltedSaidWhy() throws IOException {
    assertThat(of("started\n" + HALT + "Caused by: x\n\tat a\n\tat b\n\tat c\n\tat d\n"))
        .contains("exit code 35 (DIVERGED): n2 differs");
  }

  @Test
  void soDidOneThatCouldNotBegin() throws IOException {
    assertThat(of("ERROR cannot start, exit code 20 (IDENTITY): it holds no node\n"))
        .contains("exit code 20 (IDENTITY): it holds no node");
  }

  @Test
  void aJsonLogGivesTheSameReason() throws IOException {
    String event =
        """
        {"level":"ERROR","formattedMessage":"halting with exit code 35 (DIVERGED): \\"n2\\"","throwable":null}
        """;

    assertThat(of("{truncated\n" + event + "{\n")).contains("exit code 35 (DIVERGED): \"n2\"");
  }

  @Test
  void whatAnEarlierStartSaidIsNoReasonNow() throws IOException {
    assertThat(of(HALT + "started\nfollows\nleads\nfollows\nserves\n")).isEmpty();
    assertThat(of("started\n")).isEmpty();
    assertThat(HaltLine.of(folder.resolve("none"))).isEmpty();
  }
}
