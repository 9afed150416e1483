package io.rialto.distribution;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** What the tests of compose.yaml share. */
final class Compose {
  private Compose() {}

  /** Docker's plug-in, or the program of its own. Skips the test without one that fits. */
  static List<String> command() throws IOException, InterruptedException {
    if (Box.docker("compose", "version").exitCode() == 0) {
      return List.of("docker", "compose");
    }
    Box.Ended version = Box.onThisMachine(List.of("env", "docker-compose", "version", "--short"));
    assumeTrue(
        version.exitCode() == 0 && !version.words().startsWith("1."),
        "Docker Compose 2 or newer is not installed");
    return List.of("docker-compose");
  }

  /** The file has a fixed subnet, so test processes take turns. Closing ends the turn. */
  static FileChannel awaitSubnet() throws IOException {
    FileChannel turn =
        FileChannel.open(
            Path.of("target", "compose.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    turn.lock();
    return turn;
  }
}
