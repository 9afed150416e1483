package io.rialto.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rialto.node.NodeCluster;
import io.rialto.node.Unprivileged;
import io.rialto.node.process.ExitCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is started by the wrong user, or on the directory of one that runs. */
class DirectoryAccessTest {
  @TempDir Path directory;

  /** Starts n1 once more, on other ports. */
  private String refusal() {
    try (NodeCluster second = new NodeCluster(directory, "n1")) {
      StartException failure = (StartException) catchThrowable(() -> second.open("n1")).getCause();
      assertThat(failure.code()).isEqualTo(ExitCode.STORE);
      assertThat(second.restarts).isEmpty();
      return failure.getMessage();
    }
  }

  @Test
  void aSecondNodeIsRefusedEvenBeforeTheFirstHasStartedRatis() {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.open("n1");
      assertThat(refusal()).startsWith("another node is running on " + cluster.directoryOf("n1"));

      cluster.launch("n1");
      cluster.awaitStart("n1");
      cluster.awaitReady();
      assertThat(refusal()).startsWith("another node is running on");
      assertThat(cluster.halts).isEmpty();
    }
  }

  @Test
  void aNodeOfAnEarlierReleaseIsNoticedByRatissLock() throws IOException {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.startAll();
      Files.delete(cluster.directoryOf("n1").resolve("node.lock"));

      assertThat(refusal()).startsWith("another node is running on");
    }
  }

  @Test
  void everyClosedFileIsNamedWithItsOwnerAndIsNotTakenForDamage() throws Exception {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.startAll();
      cluster.awaitReady();
      cluster.stopAll();
      Path data = cluster.directoryOf("n1");
      List<Path> files =
          new ArrayList<>(
              List.of(data, data.resolve("identity.properties"), data.resolve("node.lock")));
      try (Stream<Path> log = Files.walk(data.resolve("raft"));
          Stream<Path> state = Files.walk(data.resolve("live"))) {
        Stream.concat(log, state).forEach(files::add);
      }

      for (Path file : files) {
        Set<PosixFilePermission> before = Files.getPosixFilePermissions(file);
        Files.setPosixFilePermissions(file, Set.of());
        AutoCloseable unprivileged = Unprivileged.enter();
        try (unprivileged) {
          assertThat(refusal())
              .contains(
                  file.getFileName() + " belongs to " + Files.getOwner(file).getName(),
                  "runs as " + System.getProperty("user.name"));
        } finally {
          Files.setPosixFilePermissions(file, before);
        }
      }

      assertThat(data.resolve("DAMAGED")).doesNotExist();
      cluster.startAll();
      cluster.awaitReady();
    }
  }

  @Test
  void aDenialInsideRatisIsNoUnexpectedError() {
    StartException failure =
        StartException.of(
            new IllegalStateException(
                "Failed to initRaftLog.", new AccessDeniedException(directory + "/log")));

    assertThat(failure.code()).isEqualTo(ExitCode.STORE);
    assertThat(failure).hasMessageStartingWith("permission denied: " + directory + " belongs to");
  }
}
