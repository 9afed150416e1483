package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.Incarnation;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.OwnCluster;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FirstEntryTest {
  private static final Standing EMPTY =
      new Standing(
          new AppliedMark(0, 0, 0, new byte[32]),
          0,
          4,
          MachineMark.BUILT_IN,
          "",
          0,
          null,
          null,
          0,
          0);

  private final OwnCluster cluster = new OwnCluster("rialto");
  private final IncarnationStart start =
      new IncarnationStart(new SplittableRandom(1), cluster::restoredIncarnation);

  @Test
  void aNodeThatWasRebuiltFromARestoredVoterBeginsThatVotersIncarnation() throws IOException {
    cluster.adopt(Incarnation.restored(7));

    assertThat(incarnationOfAnAttempt()).isEqualTo(7);
  }

  @Test
  void aLeaderThatWritesItAgainNamesTheSameIncarnation() {
    long first = incarnationOfAnAttempt();

    assertThat(incarnationOfAnAttempt()).isEqualTo(first).isPositive();
  }

  private long incarnationOfAnAttempt() {
    EntryBuilder entry = new EntryBuilder("n1", 0);
    start.elected(EMPTY);
    start.addTo(entry);
    return entry.build().getLife().getId();
  }
}
