package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.Unprivileged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that cannot be opened is not mistaken for a jar without a state machine. */
class MachineJarTest {
  private static final byte[] JAR = Edition.jar(Edition.First.class, 2_000).bytes();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void aTruncatedJarIsNamedAsSuch(int bytes) throws IOException {
    Path jar = Files.write(directory.resolve("board.jar"), Arrays.copyOf(JAR, bytes));

    assertThatThrownBy(() -> MachineJar.load(jar.toString()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(jar + " is not a jar, or only part of one");
  }

  @Test
  void anUnreadableJarIsNamedAsSuch() throws Exception {
    Path jar = Files.write(directory.resolve("board.jar"), JAR);
    Files.setPosixFilePermissions(jar, Set.of());

    AutoCloseable unprivileged = Unprivileged.enter();
    try (unprivileged) {
      assertThatThrownBy(() -> MachineJar.load(jar.toString()))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage(jar + " cannot be read: permission denied");
    }
  }
}
