package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short run on real processes. */
class ChaosIT {

  private static final Pattern PROCESS = Pattern.compile("started .*process (\\d+)");
  private static final int SECONDS = 35;
  private static final int LIFE_SECONDS = 20;

  @Test
  void aShortRunOfEverythingPassesAndLeavesNothingBehind()
      throws IOException, InterruptedException {
    ShortRun run = new ShortRun(ClusterKind.PROCESSES, SECONDS);

    run.requirePass(5);

    assertThat(started(run.events())).hasSizeGreaterThanOrEqualTo(5).noneMatch(ChaosIT::isRunning);
  }

  @Tag("full")
  @Test
  void clientsOfAClusterThatIsMadeAnewGoOnInItsNextLife() throws IOException, InterruptedException {
    ShortRun screen = new ShortRun(ClusterKind.PROCESSES, SECONDS);
    Path directory = Files.createTempDirectory(Path.of("target"), "made-anew-").resolve("run");
    ChaosPlan plan =
        new ChaosPlan(
            Scenario.MADE_ANEW, LIFE_SECONDS, 7, ClusterKind.PROCESSES, 3, directory, false);

    RunReport report;
    try (ChaosRun run = new ChaosRun(plan, BuiltPrograms.find(), screen)) {
      report = run.run();
    }

    assertThat(report.judgement())
        .as(new RunText(false, true).text(report, directory) + String.join("\n", screen.events()))
        .isEqualTo(Judgement.PASS);
  }

  private static List<Long> started(List<String> events) {
    return events.stream()
        .map(PROCESS::matcher)
        .filter(Matcher::find)
        .map(process -> Long.parseLong(process.group(1)))
        .toList();
  }

  private static boolean isRunning(long processId) {
    return ProcessHandle.of(processId).map(ProcessHandle::isAlive).orElse(false);
  }
}
