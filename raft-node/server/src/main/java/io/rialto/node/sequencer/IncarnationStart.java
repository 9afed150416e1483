package io.rialto.node.sequencer;

import static io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MAX;
import static io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MIN;
import static io.rialto.node.machine.chassis.ClusterLife.ID_MAX;

import io.rialto.node.machine.chassis.Standing;
import io.rialto.proto.log.ClusterLife;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Decides which entry begins a cluster incarnation: the first in an empty log, the first after a
 * recovery, and the one that raises storage format 4. Used by the sequencer's thread.
 */
public final class IncarnationStart implements EntryContributor {
  private final RandomGenerator random;
  private final LongSupplier recoveredFor;
  private long drawnId;
  private boolean isDue;
  private boolean endsSessions;

  /**
   * @param random nobody else draws the same numbers from it
   * @param recoveredFor the incarnation for which this node's data was recovered; 0 if it never was
   */
  public IncarnationStart(RandomGenerator random, LongSupplier recoveredFor) {
    this.random = random;
    this.recoveredFor = recoveredFor;
  }

  @Override
  public void elected(Standing state) {
    long restored = recoveredFor.getAsLong();
    endsSessions = restored != 0 && state.clusterLife() != restored;
    isDue = state.applied().index() == 0 || endsSessions;
  }

  /** The next entry raises a storage format that has no incarnations. */
  void makeDue() {
    isDue = true;
  }

  @Override
  public void addTo(EntryBuilder entry) {
    if (isDue) {
      isDue = false;
      entry.begin(
          ClusterLife.newBuilder()
              .setId(endsSessions ? recoveredFor.getAsLong() : drawnId())
              .setFirstSession(random.nextLong(FIRST_SESSION_MIN, FIRST_SESSION_MAX))
              .setEndsSessions(endsSessions)
              .build());
    }
  }

  /** An entry that seems lost may still commit, and nodes with different ids refuse each other. */
  private long drawnId() {
    if (drawnId == 0) {
      drawnId = random.nextLong(1, ID_MAX);
    }
    return drawnId;
  }
}
