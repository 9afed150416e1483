package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.ExitCodes;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BenchProcessTest {

  /** A benchmark that never ends by itself. */
  static final class Endless {
    private Endless() {}

    public static void main(String[] arguments) throws InterruptedException {
      BenchProcess.exitWithParent();
      new CountDownLatch(1).await();
    }
  }

  @Test
  void aChildExitsWhenItsParentsEndOfThePipeCloses() throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-D" + BenchProcess.CHILD + "=true",
                "-cp",
                System.getProperty("java.class.path"),
                Endless.class.getName())
            .start();
    try {
      child.getOutputStream().close();

      assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(child.exitValue()).isEqualTo(ExitCodes.NO_VERDICT);
    } finally {
      child.destroyForcibly();
    }
  }
}
