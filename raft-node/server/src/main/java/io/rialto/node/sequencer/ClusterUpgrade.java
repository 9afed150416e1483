package io.rialto.node.sequencer;

import io.rialto.node.hosting.TargetFormat;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides which entries raise the storage format, name the custom state machine and carry its jar:
 * the first in an empty log, and those of {@code cluster upgrade}. A recovery never raises the
 * format beyond 5. Used by the sequencer's thread.
 */
final class ClusterUpgrade {
  private final IncarnationStart incarnation;
  private List<CompletableFuture<Long>> upgrades = new ArrayList<>();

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

  ClusterUpgrade(IncarnationStart incarnation) {
    this.incarnation = incarnation;
  }

  /**
   * This node leads, with all applied that was acknowledged before.
   *
   * @param newer the mark of this node's state machine, if the rows have another
   * @param jar this node's jar, if the rows do not hold it
   */
  void elected(Standing state, Optional<MachineMark> newer, Optional<Code> jar) {
    boolean logIsEmpty = state.applied().index() == 0;
    int applied = state.rowForm();
    newerMark = newer;
    newerJar = jar;
    nextMark = newer.orElse(state.machine());
    // Version 0: an earlier leader did not get to the end of the cluster's first jar.
    isMarkDue = logIsEmpty || state.machine().version() == 0;
    upload = isMarkDue ? jar.map(JarUpload::new).orElse(null) : null;
    isLastPartInFlight = false;
    isFormatDue = logIsEmpty;
    rowForm = applied;
    appliedRowForm = applied;
  }

  /**
   * Brings the rows into the newest format, and the machine's newest version, with the next entry.
   *
   * @param upgraded completes with that entry's log index, or with 0 if the rows have that form
   */
  void request(CompletableFuture<Long> upgraded) {
    if (isUpToDate()) {
      upgraded.complete(0L);
    } else {
      if (!Feature.INCARNATIONS.isIn(rowForm)) {
        incarnation.makeDue();
      }
      isFormatDue |= rowForm < TargetFormat.of(rowForm);
      isMarkDue = true;
      if (!isSendingJar()) {
        upload = newerJar.map(JarUpload::new).orElse(null);
      }
      upgrades.add(upgraded);
    }
  }

  /** Says in the entry what its format is. {@link IncarnationStart} has marked it already. */
  void mark(EntryBuilder entry) {
    if (entry.beginsIncarnation()) {
      rowForm = Math.max(rowForm, Feature.INCARNATIONS.firstFormat());
    }
    if (isFormatDue) {
      isFormatDue = false;
      rowForm = TargetFormat.of(rowForm);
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

  /**
   * Whether entries must go one at a time. No part of a jar may follow one that is lost. And the
   * failure of another entry would end an upgrade whose own entry still commits: this node would
   * then admit newcomers, and build entries, for the earlier format.
   */
  boolean needsLoneEntries() {
    return isRequested() || isSendingJar();
  }

  private boolean isSendingJar() {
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
    rowForm = Math.max(rowForm, appliedRowForm);
    if (isUpToDate()) {
      takeUpgrades().forEach(upgraded -> upgraded.complete(result.index()));
    }
  }

  boolean isRequested() {
    return !upgrades.isEmpty();
  }

  /** Whoever ordered an upgrade has to ask again: its entry is lost, or was never written. */
  void lost(RefusedException why) {
    takeUpgrades().forEach(upgraded -> upgraded.completeExceptionally(why));
  }

  private boolean isUpToDate() {
    return appliedRowForm == TargetFormat.of(appliedRowForm)
        && newerMark.isEmpty()
        && newerJar.isEmpty();
  }

  private List<CompletableFuture<Long>> takeUpgrades() {
    List<CompletableFuture<Long>> taken = upgrades;
    upgrades = new ArrayList<>();
    return taken;
  }
}
