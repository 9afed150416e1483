package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunText;
import io.rialto.machine.plugin.MachineJar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chaos on another machine than trading. */
@Tag("full")
@Tag("extended")
class BookstoreChaosIT {

  @Test
  void theBookstorePassesARunOfEverything() throws IOException, InterruptedException {
    RunReport report =
        run(BuiltPrograms.find().machine("bookstore"), Scenario.EVERYTHING, ShortRun.USUAL);

    assertThat(report.judgement())
        .as(new RunText(false, true).text(report, Path.of("target")))
        .isEqualTo(Judgement.PASS);
    assertThat(report.totals().reads()).isPositive();
    assertThat(report.totals().rejected()).isPositive();
  }

  @Test
  void aMutantThatSellsTheLastCopyTwiceIsFound(@TempDir Path folder)
      throws IOException, InterruptedException {
    MachineJar mutant = mutant(folder, "book.getStock() > 0", "book.getStock() >= 0");

    RunReport report = run(mutant, Scenario.LEADER_KILLED, new Quota(2_000, 1, 1));

    assertThat(report.judgement()).isEqualTo(Judgement.FAIL);
    assertThat(report.violations())
        .extracting(violation -> violation.kind())
        .contains("RULE", "READ");
    assertThat(report.violations().toString())
        .contains("the model rejects it: the stock would be -1");
  }

  private static MachineJar mutant(Path folder, String right, String wrong) throws IOException {
    Path jar =
        Files.copy(BuiltPrograms.find().machine("bookstore").path(), folder.resolve("mutant.jar"));
    String rules =
        Files.readString(
            BuiltPrograms.root()
                .resolve("examples/bookstore/src/main/java/io/rialto/bookstore/Bookstore.java"));
    Path source = Files.writeString(folder.resolve("Bookstore.java"), rules.replace(right, wrong));
    tool(
        "javac",
        "-proc:none",
        "-cp",
        jar + File.pathSeparator + System.getProperty("java.class.path"),
        "-d",
        folder.toString(),
        source.toString());
    tool("jar", "uf", jar.toString(), "-C", folder.toString(), "io");
    return MachineJar.load(jar.toString());
  }

  private static void tool(String name, String... words) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }

  private static RunReport run(MachineJar machine, Scenario scenario, Quota quota)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(Path.of("target"), "bookstore-").resolve("run");
    return new ShortRun(ClusterKind.PROCESSES, quota)
        .run(scenario, 2, directory, Optional.of(machine));
  }
}
