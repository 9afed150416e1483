package io.rialto.workloads;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** The real workload files, which are not in the repository: {@code -Drialto.workloads=DIR}. */
final class RealWorkloads {

  private RealWorkloads() {}

  /** The file of that many users; the test that asks is skipped where it is missing. */
  static Path users(int count) {
    String directory = System.getProperty("rialto.workloads", "");
    String name = count + "user.txt";
    Path file = Path.of(directory, name);
    Assumptions.assumeTrue(
        !directory.isEmpty() && Files.isReadable(file),
        () -> "skipped: needs -Drialto.workloads=DIR, an absolute path, with the file " + name);
    return file;
  }
}
