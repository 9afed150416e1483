package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.TargetFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which entries raise the storage format, name the custom state machine and carry its jar.
 * Used by the sequencer's thread. There are three occasions:
 *
 * <ul>
 *   <li>The first entries of an empty log take this node's format and jar.
 *   <li>So do those of {@code cluster upgrade}.
 *   <li>A leader's first entry on an {@linkplain Standing#isOutdated outdated} state raises it to
 *       {@link Chassis#OLDEST_SERVED_FORM}. The jar in force and its version stay. Format 5 stores
 *       none, so there the configured jar is in force, and the raise stores that.
 * </ul>
 */
final class ClusterUpgrade implements EntryContributor {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterUpgrade.class);

  private final ReplicatedMachine replica;
  private final HostedMachine machine;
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

  /** Null unless the applied state is outdated. */
  private Refusal outdated;

  private boolean isRaiseDue;

  ClusterUpgrade(ReplicatedMachine replica, IncarnationStart incarnation) {
    this.replica = replica;
    this.machine = replica.blueprint();
    this.incarnation = incarnation;
  }

  @Override
  public void elected(Standing state) {
    boolean logIsEmpty = state.applied().index() == 0;
    int applied = state.rowForm();
    newerMark = replica.withMachine(Chassis::newerMark);
    newerJar = replica.withMachine(Chassis::newerCode);
    // Version 0: an earlier leader did not get to the end of the cluster's first jar.
    isMarkDue = logIsEmpty || state.machine().version() == 0;
    nextMark = newerMark.filter(_ -> isMarkDue).orElse(state.machine());
    upload =
        newerJar.filter(_ -> isMarkDue || mustStoreJar(state)).map(JarUpload::new).orElse(null);
    outdated = state.isOutdated() ? Refusal.outdated(applied) : null;
    isRaiseDue = false;
    isLastPartInFlight = false;
    isFormatDue = logIsEmpty;
    rowForm = applied;
    appliedRowForm = applied;
  }

  /**
   * Also after the format is raised: a large jar takes several entries, and an earlier leader may
   * not have written the last. One that cannot be stored stays in force as the configured jar.
   */
  private boolean mustStoreJar(Standing state) {
    if (!state.codeDigest().isEmpty()) {
      return false;
    }
    Optional<String> unfit =
        machine.hasClassPath()
            ? Optional.of("its manifest has a Class-Path")
            : machine.whyUnfitFor(state.machine(), Chassis.OLDEST_SERVED_FORM);
    unfit.ifPresent(why -> LOG.warn("the cluster stores no jar, and cannot store this: {}", why));
    return unfit.isEmpty();
  }

  /** Why this leader takes no commands; null if it may. */
  Refusal refusal() {
    return outdated;
  }

  /** Whether no entry may be written: the next one must be the raise, and it is not due. */
  boolean awaitsRaise() {
    return outdated != null && !isRaiseDue;
  }

  /** The members can follow a raise, and no entry is in flight. */
  void allowRaise() {
    isRaiseDue = outdated != null;
    if (isRaiseDue && !Feature.INCARNATIONS.isIn(rowForm)) {
      incarnation.makeDue();
    }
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
      isFormatDue |= rowForm < TargetFormat.of(rowForm);
      isMarkDue = true;
      nextMark = newerMark.orElse(nextMark);
      if (!isSendingJar()) {
        upload = newerJar.map(JarUpload::new).orElse(null);
      }
      upgrades.add(upgraded);
    }
  }

  /** Says in the entry what its format is. */
  @Override
  public void addTo(EntryBuilder entry) {
    if (isRaiseDue) {
      isRaiseDue = false;
      rowForm = Chassis.OLDEST_SERVED_FORM;
      entry.raiseFormat(rowForm);
    } else if (isFormatDue) {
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
   * No part of a jar may follow one that is lost. And the failure of another entry would end an
   * upgrade whose own entry still commits: this node would then admit newcomers, and build entries,
   * for the earlier format.
   */
  @Override
  public boolean needsLoneEntries() {
    return isRequested() || isSendingJar();
  }

  private boolean isSendingJar() {
    return upload != null || isLastPartInFlight;
  }

  @Override
  public void applied(EntryResult result) {
    if (isLastPartInFlight) {
      isLastPartInFlight = false;
      newerJar = Optional.empty();
    }
    newerMark = newerMark.filter(mark -> mark.version() > result.machineVersion());
    if (outdated != null && result.rowForm() >= Chassis.OLDEST_SERVED_FORM) {
      outdated = null;
    }
    appliedRowForm = result.rowForm();
    rowForm = Math.max(rowForm, appliedRowForm);
    if (isUpToDate()) {
      takeUpgrades().forEach(upgraded -> upgraded.complete(result.index()));
    }
  }

  boolean isRequested() {
    return !upgrades.isEmpty();
  }

  @Override
  public void unconfirmed(Refusal refusal) {
    RefusedException why = new RefusedException(refusal);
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
