package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.subprocess.ParentWatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerJvmTest {
  /** Runs a worker that never ends by itself, and deletes a file when it exits. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
      ParentWatch.start();
      Path file = Path.of(arguments[1]);
      if (arguments[0].equals("launcher")) {
        WorkerJvm.start(java("worker", file)).waitFor();
      } else {
        file.toFile().deleteOnExit();
        Files.createFile(file);
        new CountDownLatch(1).await();
      }
    }
  }

  private static ProcessBuilder java(String role, Path file) {
    return new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp",
        System.getProperty("java.class.path"),
        Program.class.getName(),
        role,
        file.toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWorkerCleansUpAndExitsWithItsLauncher(boolean isKilled, @TempDir Path work)
      throws IOException, InterruptedException {
    Path file = work.resolve("scratch");
    Process launcher = java("launcher", file).start();
    try {
      await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(file));
      if (isKilled) {
        launcher.destroyForcibly();
        await().atMost(Duration.ofMinutes(2)).until(() -> !Files.exists(file));
      } else {
        launcher.destroy();
      }
      launcher.waitFor();

      assertThat(file).doesNotExist();
    } finally {
      launcher.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource({"3, ' RIALTO_JVM_OPTIONS=-Xmx'", "137, exit code 137"})
  void aJvmThatDiedIsAFailureWithAReason(int exitCode, String reason) {
    StringWriter error = new StringWriter();

    assertThat(WorkerJvm.outcome(exitCode, new PrintWriter(error))).isOne();

    assertThat(error.toString()).contains(reason);
  }
}
