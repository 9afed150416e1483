package io.rialto.chaos.monitoring;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.chaos.BuiltPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prometheus' own checker; the Debian package {@code prometheus} has it. */
final class Promtool {
  private static final String NAME = "promtool";

  /** What it said, and whether it was content. */
  record Verdict(int exitCode, String words) {}

  private Promtool() {}

  /** Skips the test that asks where it is not installed; where everything is, the call fails. */
  static void require() throws InterruptedException {
    if (!BuiltPrograms.everythingIsInstalled()) {
      assumeTrue(isThere(), "skipped: there is no promtool (apt-get install prometheus)");
    }
  }

  private static boolean isThere() throws InterruptedException {
    try {
      return new ProcessBuilder(NAME, "--version").start().waitFor() == 0;
    } catch (IOException missing) {
      return false;
    }
  }

  /**
   * @param input a file that it reads as its standard input
   */
  static Verdict run(Path input, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(NAME));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectInput(input.toFile()).redirectErrorStream(true).start();
    String words =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return new Verdict(process.waitFor(), words);
  }
}
