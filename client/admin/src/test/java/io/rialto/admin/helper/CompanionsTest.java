package io.rialto.admin.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompanionsTest {

  @Test
  void aHelperThatHasNoFileYetIsStoppedAndThatOfAnotherClusterIsNot(@TempDir Path directory)
      throws Exception {
    Process own = waitingAsHelperOf(directory);
    Process other = waitingAsHelperOf(directory.resolve("copy"));
    try {
      Companions.stop(directory);

      assertThat(own.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(other.isAlive()).isTrue();
    } finally {
      own.destroyForcibly();
      other.destroyForcibly();
    }
  }

  @Test
  void aRestartEndsTheConsoleAndLeavesTheHelperThatHasItsPort(@TempDir Path directory)
      throws Exception {
    Process helper = waitingAsHelperOf(directory);
    Process console = waitingAsHelperOf(directory);
    try {
      new HelperFile(0, "", helper.pid(), console.pid(), "").save(directory);

      Companions.restartConsole(directory, null);

      assertThat(console.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(helper.isAlive()).isTrue();
    } finally {
      helper.destroyForcibly();
      console.destroyForcibly();
    }
  }

  private static Process waitingAsHelperOf(Path directory) throws IOException {
    Process process =
        new ProcessBuilder(
                "sh", "-c", "echo; read never", "cluster", "helper", directory.toString())
            .start();
    assertThat(process.getInputStream().read()).isEqualTo('\n');
    return process;
  }
}
