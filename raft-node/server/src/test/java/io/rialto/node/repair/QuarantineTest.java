package io.rialto.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.files.DurableFiles;
import io.rialto.node.ReleasedData;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.directory.Identity;
import io.rialto.node.member.Member;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuarantineTest {
  private static final Barrier BARRIER =
      new Barrier(3, 70, -5, Member.parseAll("n2=127.0.0.1:1/127.0.0.1:2"));
  private static final String VOTE = "raft/g/current/raft-meta";
  private static final List<String> FILES = List.of("live/g/LIVE", "takeovers/a.jar", VOTE);

  @TempDir Path directory;

  @BeforeEach
  void writeANode() throws Exception {
    Identity.claim(directory, "c", "n1", true);
    for (String file : FILES) {
      DurableFiles.write(directory.resolve(file), "term=1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity.properties", "live", "takeovers", "raft"})
  void aMoveThatIsInterruptedAtAnyStepIsFinishedByTheNextStart(String step) throws Exception {
    Path folder = directory.resolve("before-repair/1");
    Files.writeString(
        directory.resolve("REBUILDING"),
        "moving-to=1\nterm=3\nlog-index=70\nincarnation=-5\nvoters=n2=127.0.0.1:1/127.0.0.1:2");
    Files.createDirectories(folder.resolve(step).resolve("obstacle"));
    assertThatThrownBy(new Quarantine(directory)::resumeRebuild).isInstanceOf(IOException.class);
    Directories.deleteFully(folder.resolve(step));

    Identity own = Identity.claim(directory, "c", "n1", RestartRepair.isRebuilding(directory));

    assertThat(new Quarantine(directory).resumeRebuild()).contains(BARRIER);
    assertThat(Identity.in(folder)).contains(own);
    assertThat(FILES)
        .allMatch(
            file -> Files.exists(folder.resolve(file)) && Files.notExists(directory.resolve(file)));
  }

  @ParameterizedTest
  @CsvSource({"term=3, term=2", "log-index=70, log-index=30"})
  void aBarrierWithAFlippedBitIsRefused(String written, String damaged) throws IOException {
    new Quarantine(directory).beginRebuild(BARRIER);
    Path mark = directory.resolve("REBUILDING");
    Files.writeString(mark, Files.readString(mark).replace(written, damaged));

    assertThatThrownBy(new Quarantine(directory)::resumeRebuild)
        .hasMessageContaining("REBUILDING cannot be read");
  }

  @Test
  void aRebuildThatRelease030BeganGoesOn() throws IOException {
    ReleasedData.unpackMarkers(directory);
    Quarantine quarantine = new Quarantine(directory);

    assertThat(directory.resolve("REBUILDING")).content().contains("floor-checksum=");
    assertThat(quarantine.resumeRebuild()).contains(BARRIER);
    assertThat(quarantine.hasStartedRatis()).isTrue();
    assertThat(quarantine.hasReplacedBarrier()).isTrue();
  }

  @Test
  void aRestartKeepsTheNewLogEvenIfTheOldOneWasDeletedByHand() throws IOException {
    new Quarantine(directory).beginRebuild(BARRIER);
    DurableFiles.write(directory.resolve(VOTE), "term=2");
    Directories.deleteFully(directory.resolve("before-repair"));

    assertThat(new Quarantine(directory).resumeRebuild()).contains(BARRIER);
    assertThat(directory.resolve(VOTE)).hasContent("term=2");
  }

  @Test
  void theMarkOfTheReleaseHasNoTermUntilItsBarrierIsReplaced() throws IOException {
    Files.writeString(
        directory.resolve("REBUILDING"),
        "log-index=60\nincarnation=-5\nvoters=n2\\=127.0.0.1\\:1/127.0.0.1\\:2");
    Quarantine quarantine = new Quarantine(directory);
    assertThat(quarantine.resumeRebuild()).contains(new Barrier(0, 60, -5, BARRIER.voters()));

    quarantine.replaceBarrier(BARRIER);

    assertThat(quarantine.resumeRebuild()).contains(BARRIER);
    assertThat(quarantine.hasReplacedBarrier()).isTrue();
    assertThat(directory.resolve(VOTE)).exists();
  }

  @Test
  void filesThatAreKeptEndTheRebuildAndOutlastTheNext() throws IOException {
    Quarantine quarantine = new Quarantine(directory);
    quarantine.beginRebuild(BARRIER);
    assertThat(quarantine.hasReplacedBarrier()).isFalse();

    Path kept = quarantine.keep();

    assertThat(quarantine.isEmpty()).isTrue();
    quarantine.beginRebuild(BARRIER);
    quarantine.discard();
    assertThat(kept.resolve("1/" + VOTE)).hasContent("term=1");
  }

  @Test
  void aSecondRebuildKeepsWhatTheFirstSetAside() throws IOException {
    new Quarantine(directory).beginRebuild(BARRIER);
    DurableFiles.write(directory.resolve(VOTE), "term=2");

    new Quarantine(directory).beginRebuild(BARRIER);

    assertThat(directory.resolve("before-repair/1/" + VOTE)).hasContent("term=1");
    assertThat(directory.resolve("before-repair/2/" + VOTE)).hasContent("term=2");
    assertThat(new Quarantine(directory).hasReplacedBarrier()).isTrue();
  }
}
