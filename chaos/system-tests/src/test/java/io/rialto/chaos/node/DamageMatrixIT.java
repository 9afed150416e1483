package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.FileFault;
import io.rialto.node.Share;
import io.rialto.node.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Damages each kind of file in a data directory, on real processes that share one cluster. */
@Tag("P7")
@Tag("full")
class DamageMatrixIT {
  private static final int KEPT_ENTRIES = 50;
  private static TrialCluster cluster;

  /** A kind of file, and whether a running node's scrub must notice every fault in it. */
  enum Kind {
    /** All of them, so that no local copy is left. */
    SST("{raft/*/sm,live/*}/*/*.sst", true),
    LIVE_SST("live/*/db-*/*.sst", false),
    MANIFEST("live/*/db-*/MANIFEST-*", true),
    CURRENT("live/*/db-*/CURRENT", true),
    OPTIONS("live/*/db-*/OPTIONS-*", false),
    LIVE("live/*/LIVE", true),
    SNAPSHOT_MANIFEST("raft/*/sm/*/MANIFEST-*[0-9]", true),
    SNAPSHOT_READY("raft/*/sm/*/READY", true),
    OLD_SNAPSHOT_READY("raft/*/sm/*/READY", false),
    CLOSED_SEGMENT("raft/*/current/log_*-*", true),
    OPEN_SEGMENT("raft/*/current/log_inprogress_*", true),
    VOTE("raft/*/current/raft-meta", true),
    MEMBERS("raft/*/current/raft-meta.conf", true),
    LOG_END("raft/*/tmp/log-end", false),
    IDENTITY("identity.properties", true),
    /** Nothing depends on their contents, so they are all hit at once. */
    INCIDENTAL(
        "{node.lock,last-scrub,repairs,raft/*/in_use.lock,live/*/db-*/IDENTITY,live/*/db-*/LO*,live/*/db-*/*.log}",
        false);

    private final String glob;
    private final boolean isScrubbed;

    Kind(String glob, boolean isScrubbed) {
      this.glob = glob;
      this.isScrubbed = isScrubbed;
    }
  }

  enum Outcome {
    HARMLESS,
    REPAIRED,
    REBUILT,
    REFUSED
  }

  @BeforeAll
  static void start() throws IOException {
    cluster = Damage.newCluster(3, KEPT_ENTRIES);
    cluster.launchAll();
    cluster.deposit("n1");
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "OPEN_SEGMENT, FLIP, false, true, REPAIRED",
    "SST, FLIP, true, true, REBUILT",
    "SNAPSHOT_MANIFEST, FLIP, false, true, REPAIRED",
    "MEMBERS, DELETE, false, true, REPAIRED",
    "CLOSED_SEGMENT, TRUNCATE, false, false, REPAIRED",
    "VOTE, FLIP, false, false, REBUILT"
  })
  void typicalDamageIsRepaired(
      Kind kind, FileFault fault, boolean onLeader, boolean isRunning, Outcome expected)
      throws IOException {
    assertThat(outcome(kind, fault, onLeader, isRunning)).isEqualTo(expected);
  }

  /** {@code -Ddamage=REGEX} chooses among names such as "SST FLIP leader running". */
  static Stream<Arguments> everyCase() {
    Pattern chosen = Pattern.compile(System.getProperty("damage", ""));
    return Stream.of("follower running", "follower stopped", "leader running", "leader stopped")
        .flatMap(
            whom ->
                Stream.of(FileFault.values())
                    .flatMap(
                        fault ->
                            Stream.of(Kind.values())
                                .filter(
                                    kind -> chosen.matcher(kind + " " + fault + " " + whom).find())
                                .map(kind -> Arguments.of(kind, fault, whom))));
  }

  static List<Arguments> casesOfThisRun() {
    return Share.of(everyCase().toList());
  }

  @Tag("extended")
  @Tag("sliced")
  @ParameterizedTest
  @MethodSource("casesOfThisRun")
  void allDamageEndsRepairedHarmlessOrNamed(Kind kind, FileFault fault, String whom)
      throws IOException {
    boolean isRunning = whom.endsWith("running");
    Outcome outcome = outcome(kind, fault, whom.startsWith("leader"), isRunning);
    System.out.println(kind + " " + fault + " " + whom + ": " + outcome);

    if (isRunning && kind.isScrubbed) {
      assertThat(outcome).isIn(Outcome.REPAIRED, Outcome.REBUILT);
    } else if (outcome == Outcome.REFUSED) {
      assertThat(kind).as("looks like a wrong mount").isIn(Kind.IDENTITY, Kind.VOTE);
    }
  }

  private Outcome outcome(Kind kind, FileFault fault, boolean onLeader, boolean isRunning)
      throws IOException {
    String node = onLeader ? cluster.leader() : cluster.follower();
    prepare(node, kind);
    int logged = cluster.log(node).length();
    if (!isRunning) {
      cluster.kill(node);
    }
    List<Path> files = victims(node, kind, fault);
    byte[] intact = Files.readAllBytes(files.get(0));
    for (Path file : files) {
      fault.hit(file);
    }
    boolean isRefused = !isRunning && !starts(node);
    if (isRefused) {
      assertThat(cluster.awaitExitCode(node)).isEqualTo(ExitCode.IDENTITY.number());
      Files.write(files.get(0), intact);
      cluster.launch(node);
    }
    Damage.awaitWhole(cluster, node);
    String log = cluster.log(node).substring(logged);
    if (isRefused || log.contains("rebuilding this node")) {
      return isRefused ? Outcome.REFUSED : Outcome.REBUILT;
    }
    return log.contains("found damage") || log.contains("may have lost entries")
        ? Outcome.REPAIRED
        : Outcome.HARMLESS;
  }

  /** The segments are tiny: the open one must be neither empty nor about to be renamed. */
  private static void prepare(String node, Kind kind) {
    if (kind == Kind.CLOSED_SEGMENT || kind == Kind.OPEN_SEGMENT) {
      List<Path> before = Damage.files(cluster, node, Kind.CLOSED_SEGMENT.glob);
      soon()
          .until(
              () -> {
                cluster.deposit(node);
                return !before.containsAll(Damage.files(cluster, node, Kind.CLOSED_SEGMENT.glob));
              });
    }
    if (kind == Kind.SST) {
      // The whole log would be a local copy too.
      soon()
          .until(
              () -> {
                cluster.deposit(node);
                return cluster.status(node).getAppliedLogIndex() > 2 * KEPT_ENTRIES;
              });
    }
    if (kind == Kind.OLD_SNAPSHOT_READY) {
      Damage.snapshot(cluster, node);
    }
    Damage.snapshot(cluster, node);
  }

  private static List<Path> victims(String node, Kind kind, FileFault fault) {
    List<Path> files = Damage.files(cluster, node, kind.glob);

    if (kind == Kind.SST) {
      // Hard links share their name, and a second flip would undo the first.
      return fault == FileFault.DELETE
          ? files
          : List.copyOf(
              files.stream()
                  .collect(Collectors.toMap(Path::getFileName, file -> file, (one, link) -> one))
                  .values());
    }
    return switch (kind) {
      case INCIDENTAL -> files;
      case OLD_SNAPSHOT_READY -> List.of(files.get(0));
      // The oldest may be being purged, and the snapshot may not cover the newest.
      case CLOSED_SEGMENT -> List.of(files.get(Math.max(0, files.size() - 2)));
      default -> List.of(newest(files));
    };
  }

  private static Path newest(List<Path> files) {
    return files.get(files.size() - 1);
  }

  private static boolean starts(String node) throws IOException {
    cluster.launch(node);
    soon()
        .until(
            () -> !cluster.processes().isRunning(node) || cluster.node(node).status().getReady());
    return cluster.processes().isRunning(node);
  }
}
