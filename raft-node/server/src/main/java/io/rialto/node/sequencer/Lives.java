package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.proto.log.ClusterLife;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Decides which entry begins a cluster incarnation: the first in an empty log, the first after a
 * recovery, and the one that upgrades storage format 4. The first entry and that of an upgrade also
 * name the storage format and the custom state machine, if any. A recovery never raises the format
 * beyond 5. Used by the sequencer's thread.
 */
public final class Lives {
  private final RandomGenerator chance;
  private final LongSupplier recoveredFor;
  private List<CompletableFuture<Long>> upgrades = new ArrayList<>();
  private long drawnId;
  private boolean due;
  private boolean endsSessions;

  /** What this node's machine can write, while the rows do not have it. */
  private Optional<MachineMark> newerMark = Optional.empty();

  /** This node's jar, while the rows do not hold it. */
  private Optional<Code> newerJar = Optional.empty();

  private MachineMark nextMark;
  private JarUpload upload;
  private boolean isLastPartInFlight;
  private boolean isMarkDue;

  private boolean isFormatDue;

  /** The storage format once this node's entries are applied. */
  private int rowForm;

  /** The storage format of the applied state. */
  private int appliedRowForm;

  /**
   * @param chance nobody else draws the same numbers from it
   * @param recoveredFor the life for which this node's data was recovered; 0 if it never was
   */
  public Lives(RandomGenerator chance, LongSupplier recoveredFor) {
    this.chance = chance;
    this.recoveredFor = recoveredFor;
  }

  /**
   * This node leads, with all applied that was acknowledged before.
   *
   * @param newer the mark of this node's state machine, if the rows have another
   * @param jar this node's jar, if the rows do not hold it
   */
  void elected(Standing state, Optional<MachineMark> newer, Optional<Code> jar) {
    boolean logIsEmpty = state.applied().index() == 0;
    long clusterLife = state.clusterLife();
    int applied = state.rowForm();
    newerMark = newer;
    newerJar = jar;
    nextMark = newer.orElse(state.machine());
    // Version 0: an earlier leader did not get to the end of the cluster's first jar.
    isMarkDue = logIsEmpty || state.machine().version() == 0;
    upload = isMarkDue ? jar.map(JarUpload::new).orElse(null) : null;
    isLastPartInFlight = false;
    isFormatDue = logIsEmpty;
    long restored = recoveredFor.getAsLong();
    endsSessions = restored != 0 && clusterLife != restored;
    due = logIsEmpty || endsSessions;
    rowForm = applied;
    appliedRowForm = applied;
  }

  /**
   * Brings the rows into the newest format, and the machine's newest version, with the next entry.
   *
   * @param upgraded completes with that entry's log index, or with 0 if the rows have that form
   */
  void upgrade(CompletableFuture<Long> upgraded) {
    if (isUpToDate()) {
      upgraded.complete(0L);
    } else {
      due |= !Feature.INCARNATIONS.isIn(rowForm);
      isFormatDue |= rowForm < Chassis.NEWEST_FORM;
      isMarkDue = true;
      if (!isSendingJar()) {
        upload = newerJar.map(JarUpload::new).orElse(null);
      }
      upgrades.add(upgraded);
    }
  }

  /** Says in the entry what its format is, and begins a life with it if one is due. */
  void mark(EntryBuilder entry) {
    if (due) {
      due = false;
      rowForm = Math.max(rowForm, Feature.INCARNATIONS.firstFormat());
      entry.begin(
          ClusterLife.newBuilder()
              .setId(endsSessions ? recoveredFor.getAsLong() : drawnId())
              .setFirstSession(
                  chance.nextLong(
                      io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MIN,
                      io.rialto.node.machine.chassis.ClusterLife.FIRST_SESSION_MAX))
              .setEndsSessions(endsSessions)
              .build());
    }
    if (isFormatDue) {
      isFormatDue = false;
      rowForm = Chassis.NEWEST_FORM;
      entry.raiseFormat(rowForm);
    }
    entry.forFormat(rowForm);
    if (upload != null) {
      CodePart part = upload.next();
      entry.name(nextMark);
      entry.carry(part);
      if (part.isLast()) {
        upload = null;
        isLastPartInFlight = true;
      }
    } else if (isMarkDue) {
      newerMark.ifPresent(entry::name);
    }
    isMarkDue = false;
  }

  /** An entry that seems lost may still commit, and nodes with different ids refuse each other. */
  private long drawnId() {
    if (drawnId == 0) {
      drawnId = chance.nextLong(1, io.rialto.node.machine.chassis.ClusterLife.ID_MAX);
    }
    return drawnId;
  }

  /**
   * Whether a jar is going into the log. Entries then go one at a time, so that no part can follow
   * one that is lost.
   */
  boolean isSendingJar() {
    return upload != null || isLastPartInFlight;
  }

  /** An entry of this node has been applied. */
  void applied(EntryResult result) {
    if (isLastPartInFlight) {
      isLastPartInFlight = false;
      newerJar = Optional.empty();
    }
    newerMark = newerMark.filter(mark -> mark.version() > result.machineVersion());
    appliedRowForm = result.rowForm();
    if (isUpToDate()) {
      takeUpgrades().forEach(upgraded -> upgraded.complete(result.index()));
    }
  }

  boolean isUpgrading() {
    return !upgrades.isEmpty();
  }

  /** Whoever ordered an upgrade has to ask again: its entry is lost, or was never written. */
  void lost(RefusedException why) {
    takeUpgrades().forEach(upgraded -> upgraded.completeExceptionally(why));
  }

  private boolean isUpToDate() {
    return appliedRowForm == Chassis.NEWEST_FORM && newerMark.isEmpty() && newerJar.isEmpty();
  }

  private List<CompletableFuture<Long>> takeUpgrades() {
    List<CompletableFuture<Long>> taken = upgrades;
    upgrades = new ArrayList<>();
    return taken;
  }
}
