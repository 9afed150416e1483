package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.chaos.Release;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A Compose cluster of the last release, and this build unpacked into another directory. */
@Tag("full")
@Tag("suite-packages")
@Timeout(1200)
class ComposeUpgradeIT {
  /** In place of "rialto", so that a developer's own image and volumes stay untouched. */
  private static final String NAME = "rialto-upgrade-trial";

  /** What Compose makes of the name of the release's directory. */
  private static final String OLD_PROJECT = NAME + "-050";

  private static final String UP = "compose up -d n1 n2 n3 quote-simulator";
  private static final String DOWN = "compose down --timeout 0";
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private String compose;
  private Path released;
  private Path current;
  private FileChannel turn;

  @BeforeEach
  void unpack() throws IOException, InterruptedException {
    Box.assumeImage("eclipse-temurin:25-jre");
    compose = String.join(" ", Compose.command());
    Path installation = Release.launcher().getParent();
    current = Box.unpackArchive();
    released = Files.createDirectory(current.resolveSibling(NAME + "-0.5.0"));
    // Without class data archives, which would take a minute.
    ok(
        released,
        """
        git -C %s archive %s compose.yaml Dockerfile distribution/docker | tar -x
        sed -i /make-archives/d Dockerfile
        mkdir distribution/target
        cp -R %3$s/jvm %3$s/scripts distribution
        cp -R %3$s/programs distribution/target
        """
            .formatted(Path.of("../..").toAbsolutePath(), Release.commit(), installation));
    assertThat(ok(current, "compose config")).startsWith("name: rialto\n");
    ok(current, "sed -i 's/^name: rialto$/name: %s/' compose.yaml".formatted(NAME));
    turn = Compose.awaitSubnet();
    removeProjects();
  }

  @AfterEach
  void end() throws IOException, InterruptedException {
    if (turn != null) {
      Files.writeString(
          Path.of("target", "compose-upgrade.log"), run(current, "compose logs").words());
      removeProjects();
      Box.docker("image", "rm", NAME);
      turn.close();
    }
  }

  private void removeProjects() throws IOException, InterruptedException {
    for (String project : List.of(NAME, OLD_PROJECT)) {
      ok(current, "compose --project-name " + project + " down --volumes --timeout 0");
    }
  }

  @Test
  void itKeepsItsBalancesAndIsNeverReplacedByAnEmptyOne() throws IOException, InterruptedException {
    Box.buildImage(released, NAME);
    ok(released, UP);
    assertThat(depositOneDollar()).isEqualTo(1_00);
    ok(released, DOWN + "; docker image rm " + NAME);
    Box.buildImage(current, NAME);

    assertThat(run(current, UP).exitCode()).isNotZero();
    assertThat(ok(current, "compose ps --quiet --status running n1 n2 n3")).isEmpty();
    assertThat(ok(current, "compose logs volumes")).contains("COMPOSE_PROJECT_NAME=PROJECT");

    ok(current, DOWN + "; echo COMPOSE_PROJECT_NAME=" + OLD_PROJECT + " >>.env; " + UP);
    assertThat(depositOneDollar()).isEqualTo(2_00);

    loseVolumes(List.of("n2"));
    assertThat(ok(current, "compose run --rm -T volumes init")).contains("nothing was changed");
    ok(current, UP);
    awaitLog("n2", "hold all that was acknowledged");
    ok(current, "compose kill n1");
    assertThat(depositOneDollar()).isEqualTo(3_00);

    // After a reboot, Docker restarts the nodes without their dependencies.
    loseVolumes(NODES);
    ok(current, "compose up -d --no-deps n1 n2 n3");
    NODES.forEach(node -> awaitLog(node, "this node begins no cluster by itself"));
    assertThat(run(current, UP).exitCode()).isNotZero();

    ok(current, "compose run --rm -T volumes init; compose run --rm -T volumes init");
    assertThat(depositOneDollar()).isEqualTo(1_00);
  }

  private void loseVolumes(List<String> nodes) throws IOException, InterruptedException {
    for (String node : nodes) {
      ok(
          current,
          "compose kill %1$s; compose rm --force %1$s volumes; docker volume rm %2$s_%1$s"
              .formatted(node, OLD_PROJECT));
    }
  }

  /** Returns the balance in cents. */
  private static long depositOneDollar() {
    List<String> endpoints = List.of("10.78.0.11:7001", "10.78.0.12:7001", "10.78.0.13:7001");
    try (RialtoClient client =
        RialtoClient.connect(ClientOptions.of(endpoints).withDeadline(PATIENCE))) {
      assertThat(client.add("alice", 1_00).kind()).isEqualTo(CommandResult.Kind.DONE);
      return client.summary("alice", Consistency.STRICT).join().getSummary().getCashCents();
    }
  }

  private void awaitLog(String node, String words) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(ok(current, "compose logs " + node)).contains(words));
  }

  private String ok(Path directory, String script) throws IOException, InterruptedException {
    Box.Ended ended = run(directory, script);
    assertThat(ended.exitCode()).as("%s ended with:%n%s", script, ended.lastLines()).isZero();
    return ended.words();
  }

  private Box.Ended run(Path directory, String script) throws IOException, InterruptedException {
    return Box.onThisMachine(
        List.of(
            "env",
            "--chdir=" + directory,
            "--unset=COMPOSE_PROJECT_NAME",
            "--unset=COMPOSE_FILE",
            "RIALTO_IMAGE=" + NAME,
            "bash",
            "-eo",
            "pipefail",
            "-c",
            "compose() { " + compose + " \"$@\"; }\n" + script));
  }
}
