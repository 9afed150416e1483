package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rialto.client.cli.ClusterFile;
import io.rialto.node.Unprivileged;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** It is here because the client's modules cannot use {@link Unprivileged}. */
class UnreadableClusterFileTest {
  @TempDir private Path directory;

  @Test
  void aFileThatMayNotBeReadSaysSo() throws Exception {
    Files.setPosixFilePermissions(Files.createFile(directory.resolve(ClusterFile.NAME)), Set.of());

    AutoCloseable unprivileged = Unprivileged.enter();
    try (unprivileged) {
      assertThatIOException()
          .isThrownBy(() -> ClusterFile.load(directory))
          .withMessageContaining("no right to read");
    }
  }
}
