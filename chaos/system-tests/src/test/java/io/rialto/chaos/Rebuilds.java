package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;

/** Makes a node rebuild itself, for the tests of each way in which a node can run. */
public final class Rebuilds {
  private Rebuilds() {}

  /** In a stopped node, no local copy can replace the vote. */
  public static void damageVote(Path data) throws IOException {
    try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
      Files.writeString(
          groups.findAny().orElseThrow().resolve("current/raft-meta"),
          "term=0",
          StandardOpenOption.APPEND);
    }
  }

  public static void awaitRebuilt(Path log) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () ->
                assertThat(log)
                    .content()
                    .contains("rebuilding this node", "the repair is verified"));
  }
}
