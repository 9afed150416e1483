package io.rialto.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
class OwnClusterTest {
  @TempDir private Path group;

  private OwnCluster start(String clusterId, long restored) throws IOException {
    Identity identity = new Identity(clusterId, "n1", UUID.randomUUID(), restored);
    OwnCluster cluster = new OwnCluster(clusterId);
    cluster.open(
        group, Incarnation.recorded(Optional.of(identity), group).orElse(Incarnation.UNKNOWN));
    return cluster;
  }

  @Test
  void aNodeThatIsKilledBeforeItsFirstFlushStillKnowsItsCluster() throws IOException {
    start("rialto", 0).applied(1, 7);

    OwnCluster restarted = start("rialto", 0);
    restarted.applied(0, 0);

    assertThat(restarted.includes("n2", 7)).isTrue();
    assertThat(restarted.strangers()).isEmpty();
    assertThat(restarted.includes("n3", 8)).isFalse();
    assertThat(restarted.strangers().orElseThrow())
        .contains("(incarnation 7)", "n3 (incarnation 8)");
  }

  @Test
  void aRestoredNodeIgnoresTheIncarnationOfItsSnapshot() throws IOException {
    OwnCluster cluster = start("rialto-life-2", 9);

    cluster.applied(500, 7);

    assertThat(cluster.incarnation()).isEqualTo(9);
  }

  @Test
  void aRebuiltNodeIgnoresTheStatesBelowItsBarrierAlsoAfterARestart() throws IOException {
    start("rialto-life-2", 0).adopt(new Incarnation(9, 510));

    OwnCluster restarted = start("rialto-life-2", 0);
    restarted.applied(500, 7);

    assertThat(restarted.incarnation()).isEqualTo(9);
  }

  @Test
  void aFloorFromAVoterThatDoesNotKnowLeavesItOpenUntilALaterEntry() throws IOException {
    OwnCluster cluster = start("rialto-life-9", 0);
    cluster.adopt(new Incarnation(0, 500));

    cluster.applied(500, 7);
    assertThat(cluster.incarnation()).isZero();
    cluster.applied(502, 9);
    assertThat(cluster.incarnation()).isEqualTo(9);
  }

  @Test
  void anEmptyClusterThatIsFoundedUnderARestoredIdIsAnother() throws IOException {
    OwnCluster cluster = start("rialto-life-9", 0);

    cluster.applied(1, 7);

    assertThat(cluster.includes("n2", 9)).isFalse();
  }

  @Test
  void theRecordFollowsDataThatALeaderOfAnEarlierReleaseHasReplaced() throws IOException {
    OwnCluster cluster = start("rialto", 0);
    cluster.applied(1, 7);

    cluster.applied(600, 8);

    assertThat(start("rialto", 0).incarnation()).isEqualTo(8);
  }

  @Test
  void aRecordWithAnyFlippedBitOrAnotherLengthCountsAsMissing() throws IOException {
    start("rialto", 0).applied(1, 7);
    Path file = DataFile.INCARNATION.inGroup(group);
    byte[] intact = Files.readAllBytes(file);

    for (int bit = 0; bit < Byte.SIZE * intact.length; bit++) {
      byte[] flipped = intact.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file, flipped);
      assertThat(Incarnation.recorded(Optional.empty(), group)).isEmpty();
    }
    for (int length = 0; length < 2 * intact.length; length++) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertThat(Incarnation.recorded(Optional.empty(), group).isPresent())
          .isEqualTo(length == intact.length);
    }
  }
}
