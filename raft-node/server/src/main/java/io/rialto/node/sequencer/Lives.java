package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.proto.log.ClusterLife;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Which entry begins a life of the cluster: the first in an empty log, the first after a recovery,
 * and the one that is to bring rows of the fourth form into the fifth. Which one names a machine
 * that is plugged in: the first, and that of its upgrade. Used by the sequencer's thread.
 */
public final class Lives {
  private final RandomGenerator chance;
  private final long recoveredFor;
  private List<CompletableFuture<Long>> upgrades = new ArrayList<>();
  private boolean due;
  private boolean endsSessions;

  /** What this node's machine can write, while the rows do not have it. */
  private Optional<MachineMark> newerMark = Optional.empty();

  private boolean isMarkDue;

  /** Whether rows have the fifth form, or will have it once this node's entries are applied. */
  private boolean fifthForm;

  /**
   * @param chance nobody else draws the same numbers from it
   * @param recoveredFor the life for which this node's data was recovered; 0 if it never was
   */
  public Lives(RandomGenerator chance, long recoveredFor) {
    this.chance = chance;
    this.recoveredFor = recoveredFor;
  }

  /**
   * This node leads, with all applied that was acknowledged before.
   *
   * @param logIsEmpty whether the machine has seen no entry yet
   * @param clusterLife the machine's
   */
  void elected(boolean logIsEmpty, long clusterLife, Optional<MachineMark> newer) {
    newerMark = newer;
    isMarkDue = logIsEmpty;
    endsSessions = recoveredFor != 0 && clusterLife != recoveredFor;
    due = logIsEmpty || endsSessions;
    fifthForm = clusterLife != 0;
  }

  /**
   * Brings the rows into the fifth form, or the machine's newest version, with the next entry.
   *
   * @param upgraded completes with that entry's log index, or with 0 if the rows have that form
   */
  void upgrade(CompletableFuture<Long> upgraded) {
    if (fifthForm && newerMark.isEmpty()) {
      upgraded.complete(0L);
    } else {
      due |= !fifthForm;
      isMarkDue = true;
      upgrades.add(upgraded);
    }
  }

  /** Says in the entry what its format is, and begins a life with it if one is due. */
  void mark(EntryBuilder entry) {
    if (due) {
      due = false;
      fifthForm = true;
      entry.begin(
          ClusterLife.newBuilder()
              .setId(
                  endsSessions
                      ? recoveredFor
                      : chance.nextLong(1, io.rialto.node.machine.chassis.ClusterLife.ID_MAX))
              .setFirstSession(
                  chance.nextLong(
                      io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MIN,
                      io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MAX))
              .setEndsSessions(endsSessions)
              .build());
    }
    if (fifthForm) {
      entry.forFifthForm();
    }
    if (isMarkDue) {
      isMarkDue = false;
      newerMark.ifPresent(entry::name);
    }
  }

  /** An entry of this node has been applied. */
  void applied(EntryResult result) {
    newerMark = newerMark.filter(mark -> mark.version() > result.machineVersion());
    if (result.clusterLife() != 0 && newerMark.isEmpty()) {
      takeUpgrades().forEach(upgraded -> upgraded.complete(result.index()));
    }
  }

  /** Whoever ordered an upgrade has to ask again: its entry is lost, or was never written. */
  void lost(RefusedException why) {
    takeUpgrades().forEach(upgraded -> upgraded.completeExceptionally(why));
  }

  private List<CompletableFuture<Long>> takeUpgrades() {
    List<CompletableFuture<Long>> taken = upgrades;
    upgrades = new ArrayList<>();
    return taken;
  }
}
