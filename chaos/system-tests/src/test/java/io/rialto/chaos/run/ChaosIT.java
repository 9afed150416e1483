package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.cluster.ClusterKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short run on real processes. */
@Tag("full")
class ChaosIT {

  private static final Pattern PROCESS = Pattern.compile("started .*process (\\d+)");

  @Test
  void aShortRunOfEverythingPassesAndLeavesNothingBehind()
      throws IOException, InterruptedException {
    ShortRun run = new ShortRun(ClusterKind.PROCESSES, ShortRun.USUAL);

    run.requirePass(5);

    assertThat(started(run.events())).hasSizeGreaterThanOrEqualTo(5).noneMatch(ChaosIT::isRunning);
  }

  @Tag("extended")
  @Test
  void clientsOfAClusterThatIsMadeAnewGoOnInItsNextLife() throws IOException, InterruptedException {
    ShortRun run = new ShortRun(ClusterKind.PROCESSES, new Quota(1_000, 1, 1));
    Path directory = Files.createTempDirectory(Path.of("target"), "made-anew-").resolve("run");

    run.requirePass(run.run(Scenario.MADE_ANEW, 7, directory, Optional.empty()), directory);
  }

  @Tag("extended")
  @Test
  void longTickersFromAFailingHttpSourcePassTheChecker() throws IOException, InterruptedException {
    ShortRun run = new ShortRun(ClusterKind.PROCESSES, new Quota(1_500, 2, 2));
    Path directory = Files.createTempDirectory(Path.of("target"), "http-prices-").resolve("run");
    run.requirePass(run.run(Scenario.HTTP_PRICES, 2, directory, Optional.empty()), directory);
    assertThat(directory.resolve("cluster/quote-proxy.log")).content().contains("price source");
  }

  @Tag("extended")
  @Test
  void aNodeIsKilledWhileArchivingToAStoreThatReturnsWrongBytes()
      throws IOException, InterruptedException {
    ShortRun run = new ShortRun(ClusterKind.PROCESSES, new Quota(1_000, 1, 1));
    Path directory = Files.createTempDirectory(Path.of("target"), "archive-").resolve("run");

    run.requirePass(run.run(Scenario.ARCHIVE, 4, directory, Optional.empty()), directory);

    assertThat(run.events())
        .anyMatch(event -> event.matches(".*wrong bytes.* as it checks another node's upload"));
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
