package io.rialto.node.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.Incarnation;
import io.rialto.proto.cluster.LogTail;
import io.rialto.proto.cluster.NodeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which incarnation an empty node takes from the other of two voters. */
class OtherVoterTest {
  @Test
  void aVoterWhoseStateHasItsIncarnationPassesItOnUpToTheEndOfItsLog() {
    assertThat(incarnationFrom(7, 7)).isEqualTo(new Incarnation(7, 40));
    assertThat(incarnationFrom(0, 0).id()).isZero();
  }

  /** A recovered node that has not replayed its log yet has a state without any incarnation. */
  @ParameterizedTest
  @ValueSource(longs = {0, 5})
  void noLaterStateOverrulesAnIncarnationThatIsNotLoggedYet(long ofState) {
    assertThat(incarnationFrom(7, ofState)).isEqualTo(Incarnation.restored(7));
  }

  private static Incarnation incarnationFrom(long incarnation, long ofState) {
    NodeStatus.Builder status =
        NodeStatus.newBuilder()
            .setIncarnation(incarnation)
            .setClusterLife(ofState)
            .setLogTail(LogTail.newBuilder().setLogIndex(40));
    return new OtherVoter("n2", status.build()).incarnation();
  }
}
