package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What stands in for {@code /proc} and {@code setsid} on macOS. */
class WithoutProcTest {

  @BeforeAll
  static void needsPsAndPerl() {
    assumeTrue(
        Files.isExecutable(Path.of("/bin/ps"))
            && Files.isExecutable(Path.of(Launch.SETSID_BY_PERL.get(0))),
        "not run: needs ps and perl");
  }

  @Test
  void aPausedProcessIsRecognised() throws Exception {
    Process process = new ProcessBuilder("cat").start();
    try {
      ProcessMark mark = ProcessMark.of(process.toHandle());
      assertThat(mark.stateByPs()).isNotEmpty().doesNotStartWith("T");

      mark.signal(ProcessMark.Signal.STOP);

      await().until(() -> mark.stateByPs().startsWith("T"));
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void aProgramKeepsItsProcessIdAndLeadsAProcessGroup() throws Exception {
    List<String> command = new ArrayList<>(Launch.SETSID_BY_PERL);
    command.addAll(List.of("sh", "-c", "ps -o pgid= -p $$"));

    Process process = new ProcessBuilder(command).start();

    assertThat(
            new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip())
        .isEqualTo(Long.toString(process.pid()));
  }
}
