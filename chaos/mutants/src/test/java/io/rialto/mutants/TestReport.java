package io.rialto.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What became of some tests.
 *
 * @param failed {@code class#method} of each test that failed
 * @param trouble what kept the tests from giving an answer, or empty
 */
record TestReport(int ran, List<String> failed, String trouble) {
  private static final long SECONDS_PER_TEST_MAX = 180;
  static final long SECONDS_MAX = 1800;

  /** Waits for the process that runs tests and reads what it has written. */
  static TestReport await(Process process, Path report, int tests)
      throws IOException, InterruptedException {
    long seconds = Math.min(SECONDS_MAX, SECONDS_PER_TEST_MAX * tests);
    try {
      if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
        return new TestReport(0, List.of(), "the tests did not end within " + seconds + " s");
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    if (!Files.exists(report)) {
      return new TestReport(0, List.of(), "the tests' process ended with " + process.exitValue());
    }
    List<String> lines = Files.readAllLines(report);
    return new TestReport(
        Integer.parseInt(values("ran ", lines).get(0)),
        values("failed ", lines),
        String.join("; ", values("trouble ", lines)));
  }

  private static List<String> values(String key, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .toList();
  }

  /** Whether a test of this class, or this very method, failed. */
  boolean hasFailed(String test) {
    return failed.stream().anyMatch(each -> each.equals(test) || each.startsWith(test + "#"));
  }
}
