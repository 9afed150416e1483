package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartLockTest {

  @Test
  void aDirectoryIsStartedByOneAtATimeUnderAnyName(@TempDir Path state) throws IOException {
    Path cluster = Files.createDirectory(state.resolve("cluster"));
    Path link = Files.createSymbolicLink(state.resolve("link"), cluster);

    Closeable first = StartLock.take(state, cluster);
    try (first) {
      assertThatThrownBy(() -> StartLock.take(state, link))
          .hasMessageContaining("another cluster up is starting");
      StartLock.take(state, state.resolve("other")).close();
    }

    StartLock.take(state, cluster).close();
  }
}
