package io.rialto.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rialto.node.BitFlips;
import io.rialto.node.ReleasedData;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.ratis.RunningLog;
import io.rialto.node.raft.ratis.SegmentScan;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scrub of a running node reports damage in every kind of file that it reads. */
@Tag("P7")
@Tag("full")
class ScrubTest {
  private static final int FLIPS = Integer.getInteger("rialto.flips", 16);

  /** An election would write to the files, so only n1 stands, and only once. */
  private static final RaftSettings SETTINGS =
      new RaftSettings(
          Duration.ofSeconds(30), Duration.ofSeconds(40), 1_000, 2_048, UpkeepSettings.standard());

  @TempDir static Path directory;
  private static InProcessCluster cluster;
  private static Path node;
  private static KnownFile identity;

  @BeforeAll
  static void writeEveryKindOfFile() throws IOException {
    ExitUtils.disableSystemExit();
    cluster = InProcessCluster.withOneCandidate(directory, SETTINGS);
    node = cluster.directoryOf("n1");
    for (int i = 0; i < 40; i++) {
      cluster.add("user" + i, "request" + i);
    }
    cluster.node("n1").storage().takeSnapshot().join();
    identity = new KnownFile(node.resolve("identity.properties"));
    identity.write(new byte[] {'n', '1'});
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "live/*/db-*/*.sst",
        "live/*/db-*/MANIFEST-*",
        "live/*/db-*/CURRENT",
        "live/*/LIVE",
        "raft/*/sm/*/MANIFEST-*",
        "raft/*/sm/*/CURRENT",
        "raft/*/sm/*/READY",
        "raft/*/current/log_*-*",
        "raft/*/current/log_inprogress_*",
        "raft/*/current/raft-meta",
        "raft/*/current/raft-meta.conf",
        "identity.properties"
      })
  void aFlippedBitAnywhereInAFileIsReported(String glob) throws IOException {
    Path file = find(glob);

    assertThat(BitFlips.failing(file, 0, usedBytes(file), FLIPS, ScrubTest::findsDamage)).isEmpty();
    assertThat(findsDamage()).isFalse();
    assertThat(cluster.halts()).isEmpty();
  }

  /** A scrub checks these two kinds with the calls below. */
  @Test
  void aFlippedBitInATakeoverJarOrARetainedSegmentIsReported(@TempDir Path other)
      throws IOException {
    Takeovers takeovers = new Takeovers();
    takeovers.keep(other, 7, new Code(Files.readAllBytes(ReleasedData.file("bookstore.jar"))));
    Takeovers.Takeover jar = takeovers.at(7).orElseThrow();
    Path closed = find("raft/*/current/log_*-*");
    Files.copy(closed, other.resolve(closed.getFileName()));
    LogSegment retained = LogSegment.in(other).get(0);
    BitFlips.Check isJarRefused = () -> catchThrowable(jar::read) instanceof IOException;
    BitFlips.Check isSegmentRefused =
        () -> RunningLog.fault(retained, retained.end(), bytes -> {}).isPresent();

    assertThat(BitFlips.failing(jar.file(), 0, Files.size(jar.file()), FLIPS, isJarRefused))
        .isEmpty();
    assertThat(BitFlips.failing(retained.file(), 0, usedBytes(closed), 8 * FLIPS, isSegmentRefused))
        .isEmpty();
    assertThat(isJarRefused.passes() || isSegmentRefused.passes()).isFalse();
  }

  private static boolean findsDamage() throws IOException {
    Scrub scrub = Scrub.of(cluster.node("n1"), node, List.of(identity), Long.MAX_VALUE);
    return !scrub.findings().isEmpty();
  }

  private static Path find(String glob) throws IOException {
    try (Stream<Path> files = Files.walk(node)) {
      return files
          .filter(node.getFileSystem().getPathMatcher("glob:" + node + "/" + glob)::matches)
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }

  /** The open segment ends in preallocated zeros, and LIVE in white space of any kind. */
  private static long usedBytes(Path file) throws IOException {
    for (LogSegment segment : LogSegment.in(file.getParent())) {
      if (segment.file().equals(file)) {
        return SegmentScan.read(Files.readAllBytes(file), segment.start(), (entry, from, to) -> {})
            .end();
      }
    }
    return Files.size(file) - (file.endsWith("LIVE") ? 1 : 0);
  }
}
