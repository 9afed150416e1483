package io.rialto.chaos.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.process.ExitCode;
import io.rialto.node.recovery.RecoverMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A majority of the disks is gone for good, and the cluster goes on from the best that is left. */
@Tag("P1")
@Tag("full")
class RecoveryIT {
  private static final String NEXT = "rialto-life-2";

  private Path lost;
  private Path directory;

  private record Said(int exitCode, String text) {}

  @BeforeEach
  void prepare() throws IOException {
    directory = TrialCluster.newDirectory("recovery");
    lost = Files.createDirectory(directory.resolve("lost"));
  }

  @Test
  void theBestDiskThatIsLeftBeginsANewLifeThatOldNodesAndOldSessionsCannotEnter() throws Exception {
    Path former;
    long formerLife;
    try (TrialCluster cluster = TrialCluster.create("former", 3)) {
      former = cluster.directory();
      cluster.launchAll();
      cluster.deposit("n1");
      cluster.awaitSameHash();
      formerLife = cluster.status("n3").getClusterLife();
      assertThat(recover(former, "n3").text()).contains("a node is at work on it");
    }
    assertThat(recover(former, "n1", "n2", "n3"))
        .matches(said -> said.exitCode() == 1)
        .matches(said -> said.text().contains("a majority is here (n1, n2, n3 of n1, n2, n3)"));
    Files.move(former.resolve("n1"), lost.resolve("n1"));
    Files.move(former.resolve("n2"), lost.resolve("n2"));

    Said said = recover(former, "n1", "n2", "n3");

    assertThat(said.exitCode()).as(said.text()).isZero();
    assertThat(said.text())
        .contains("n1: holds no node's data", "n3: log index ", "n3's data", "is missing", NEXT);
    assertThat(recover(former, "n3").text()).contains("is not empty");
    try (TrialCluster cluster = TrialCluster.around(recovered())) {
      assertThat(cluster.processes().file().clusterId()).isEqualTo(NEXT);
      assertThat(cluster.nodes()).containsExactly("n1", "n2", "n3");
      cluster.launchAll();
      assertThat(cluster.depositedCents("n1")).isEqualTo(100);
      cluster.deposit("n2");
      cluster.awaitSameHash();
      assertThat(cluster.status("n1").getClusterLife()).isNotZero().isNotEqualTo(formerLife);

      cluster.kill("n1");
      Files.move(recovered().resolve("n1"), directory.resolve("n1-of-this-life"));
      Files.move(lost.resolve("n1"), recovered().resolve("n1"));
      cluster.launch("n1");
      assertThat(cluster.awaitExitCode("n1")).isEqualTo(ExitCode.IDENTITY.number());
    }
  }

  private Path recovered() {
    return directory.resolve("recovered");
  }

  private Said recover(Path data, String... ids) {
    List<String> arguments =
        new ArrayList<>(List.of("--cluster-id", NEXT, "--to", recovered().toString(), "--from"));
    arguments.addAll(
        List.of(ids).stream()
            .map(node -> data.resolve(node).toString())
            .collect(Collectors.toList()));
    StringWriter said = new StringWriter();
    CommandLine program =
        new CommandLine(new RecoverMain())
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said));
    return new Said(program.execute(arguments.toArray(String[]::new)), said.toString());
  }
}
