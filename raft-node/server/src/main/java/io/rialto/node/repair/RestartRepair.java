package io.rialto.node.repair;

import com.google.common.base.Throwables;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.directory.DamageRecord;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DiskGuard;
import io.rialto.node.directory.Finding;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Identity;
import io.rialto.node.member.Membership;
import io.rialto.node.process.Advice;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.DamagedFileException;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDamagedException;
import io.rialto.node.store.StoreException;
import io.rialto.node.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repairs that need closed files: it restarts the process for them, and carries them out before
 * Ratis starts. It prefers the node's own snapshot and log to a rebuild from the other nodes.
 */
public final class RestartRepair {
  private static final Logger LOG = LoggerFactory.getLogger(RestartRepair.class);

  /** The purposes of a restart. A node that cannot run gives the name of its exit code instead. */
  private static final String REPAIR = "repair";

  private static final String REOPEN = "reopen";

  private static final String REPAIRING = "repairing damaged files";
  private static final String BEGUN_BY_OLD_VERSION =
      "version 0.2.0 began this node's rebuild, which goes on once the other voters have a leader."
          + " Start those that are down. If they cannot elect one without this node, finish the"
          + " rebuild with 0.2.0, while no voter runs that has missed a membership change";
  private static final String NEW_LOG_LOST =
      "the log of this node's rebuild is missing. The rebuild begins again once the other voters have"
          + " a leader. Start those that are down. One of two voters must be rebuilt by hand";

  private final Path directory;
  private final Path group;
  private final Membership membership;
  private final DiskGuard.Thresholds thresholds;
  private final RepairBudget budget;
  private final Quarantine quarantine;
  private final RebuildGate gate;
  private final Restart restart;
  private Optional<Barrier> rebuild = Optional.empty();
  private volatile String progress = REPAIRING;
  private volatile boolean mayReopen;
  private boolean startsDamaged;

  /** The node cannot run on its data, and cannot be repaired now. */
  public static final class UnrepairedException extends IOException {
    private static final long serialVersionUID = 1L;
    private final ExitCode code;

    UnrepairedException(ExitCode code, String damage, String objection) {
      super(
          damage
              + ". It is not repaired: "
              + objection
              + ". The next start tries again. "
              + Advice.REBUILD_OR_RECOVER);
      this.code = code;
    }

    public ExitCode code() {
      return code;
    }
  }

  /** Only for a directory that is known to be this node's, and neither diverged nor removed. */
  public RestartRepair(
      Path directory,
      Membership membership,
      Transport transport,
      RepairOptions options,
      DiskGuard.Thresholds thresholds,
      Restart restart) {
    this.restart = restart;
    this.directory = directory;
    this.membership = membership;
    this.thresholds = thresholds;
    group = StoredReplica.group(directory, membership.clusterId());
    budget = new RepairBudget(directory, options.repairsPerDay, InstantSource.system());
    quarantine = new Quarantine(directory);
    gate = new RebuildGate(membership, transport);
  }

  /** Whether a rebuild has emptied the directory, so that the node may start without a vote. */
  public static boolean isRebuilding(Path directory) {
    return new Quarantine(directory).isRebuilding();
  }

  /** The old data directories that a rebuild in progress has set aside in this one. */
  public static List<Path> setAside(Path directory) {
    return new Quarantine(directory).replicas();
  }

  /** Whether this is such an old data directory. */
  public static boolean isSetAside(Path directory) {
    Path parent = directory.toAbsolutePath().normalize().getParent();
    return parent != null && parent.endsWith(Quarantine.FOLDER);
  }

  /** What {@link #beforeStart} is doing. Any thread. */
  public String progress() {
    return progress;
  }

  /** Whether {@link #beforeStart} has anything to do. */
  public boolean isDue() throws IOException {
    return quarantine.isRebuilding() || !new DamageRecord(directory).isEmpty();
  }

  /**
   * Repairs recorded damage if that is safe. Blocks while it waits for the other nodes. The caller
   * keeps other processes from starting on the directory.
   */
  public void beforeStart() throws IOException, InterruptedException {

    resumeRebuild().ifPresent(earlier -> gate.meet(earlier.voters()));
    DamageRecord damage = new DamageRecord(directory);
    if (!damage.isEmpty()) {
      String purpose = restart.purpose().orElse(REOPEN);
      Optional<ExitCode> halt =
          Arrays.stream(ExitCode.values()).filter(code -> code.name().equals(purpose)).findAny();
      Optional<String> objection = budget.objection();
      if (objection.isEmpty() && !repairLocally(damage) && !purpose.equals(REOPEN)) {
        objection = rebuild(halt.isPresent());
      }
      if (objection.isPresent() && halt.isPresent()) {
        throw new UnrepairedException(halt.get(), damage.summary().orElseThrow(), objection.get());
      }
    }
    if (quarantine.resumeRebuild().filter(barrier -> barrier.term() == 0).isPresent()) {
      // Version 0.2.0 did not record its barrier's term, without which there is no floor.
      quarantine.replaceBarrier(awaitAnotherBarrier(BEGUN_BY_OLD_VERSION));
    } else if (hasLostNewLog()) {
      // The node may have acknowledged entries beyond the first barrier.
      quarantine.replaceBarrier(awaitAnotherBarrier(NEW_LOG_LOST));
    }
    rebuild = resumeRebuild();
    startsDamaged = new DamageRecord(directory).has(Finding.Part.STATE);
  }

  /** The record of the incarnation is set aside with the log, so the barrier gives a new one. */
  private Optional<Barrier> resumeRebuild() throws IOException {
    Optional<Barrier> barrier = quarantine.resumeRebuild();
    if (barrier.isPresent()) {
      barrier.get().adopt(membership.cluster());
    }
    return barrier;
  }

  /**
   * A kill just before Ratis' first write leaves no log either, but does leave the state's folder.
   */
  private boolean hasLostNewLog() throws IOException {
    return quarantine.hasStartedRatis()
        && Identity.isUnused(directory)
        && Files.notExists(DataFile.LIVE.in(directory).resolve(group.getFileName()));
  }

  /** Records that a rebuild in progress has a log to lose from now on. */
  public void startingRatis() throws IOException {
    quarantine.startingRatis();
  }

  private Barrier awaitAnotherBarrier(String why) throws InterruptedException {
    Optional<Barrier> barrier = gate.commitAnotherBarrier();
    if (barrier.isEmpty()) {
      progress = why;
      LOG.warn("{}", progress);
    }
    while (barrier.isEmpty()) {
      TimeUnit.MILLISECONDS.sleep(RepairLimits.REPAIR_LOOK_MILLIS);
      barrier = gate.commitAnotherBarrier();
    }
    return barrier.get();
  }

  private boolean repairLocally(DamageRecord damage) throws IOException {
    boolean replacesState = damage.has(Finding.Part.STATE);
    List<Path> replaced =
        replacesState && quarantine.holdsState()
            ? List.of()
            : new LocalRepair(directory, group).dispensable(replacesState);
    if (replaced.isEmpty()) {
      return false;
    }
    LOG.warn(
        "repairing this node by replaying its own log; the damaged files move to {}",
        quarantine.root());
    budget.spend();
    quarantine.take(replaced);
    damage.replace(List.of());
    return true;
  }

  /**
   * Empty if the directory has been emptied. A node that can run does not keep the others waiting.
   */
  private Optional<String> rebuild(boolean cannotRun) throws IOException, InterruptedException {
    gate.meet(StoredReplica.otherVoters(group, membership));
    long patience =
        TimeUnit.MILLISECONDS.toNanos(
            cannotRun
                ? RepairLimits.REPAIR_WAIT_MILLIS_MAX
                : BootstrapLimits.REPAIR_CALL_MILLIS_MAX);
    long since = System.nanoTime();
    String reason = "";
    do {
      Optional<RebuildGate.Objection> objection = objection();
      Optional<Barrier> barrier = objection.isEmpty() ? gate.commitBarrier() : Optional.empty();
      if (barrier.isPresent()) {
        LOG.warn("rebuilding this node from the others; its data moves to {}", quarantine.root());
        budget.spend();
        quarantine.beginRebuild(barrier.get());
        return Optional.empty();
      }
      String before = reason;
      reason =
          objection.map(RebuildGate.Objection::reason).orElse("the other voters commit nothing");
      if (!reason.equals(before)) {
        progress = REPAIRING + ": the rebuild cannot begin yet: " + reason;
        LOG.warn("the rebuild cannot begin yet: {}", reason);
      }
      if (before.isEmpty()
          || (cannotRun && objection.filter(RebuildGate.Objection::isPassing).isPresent())) {
        since = System.nanoTime();
      }
      TimeUnit.MILLISECONDS.sleep(RepairLimits.REPAIR_LOOK_MILLIS);
    } while (gate.canOpen() && System.nanoTime() - since < patience);
    if (!cannotRun) {
      // Restarts in vain must end too.
      budget.spend();
    }
    return Optional.of(reason);
  }

  /** Why this node may not restart for a repair now. Blocks. */
  Optional<RebuildGate.Objection> objection() throws IOException {
    Optional<String> own = budget.objection();
    if (own.isEmpty() && gate.canOpen()) {
      own = lackOfRoom();
    }
    return own.map(reason -> new RebuildGate.Objection(reason, false)).or(gate::objection);
  }

  private Optional<String> lackOfRoom() throws IOException {
    DiskGuard.Space space = DiskGuard.Disk.of(directory).space();
    long needed =
        Directories.bytesIn(DataFile.LIVE.in(directory))
            + Directories.bytesIn(DataFile.LOG.inGroup(group))
            + thresholds.bytes(space);
    return space.freeBytes() >= needed
        ? Optional.empty()
        : Optional.of(
            "a second copy of the data needs "
                + (needed / 1_000_000 + 1)
                + " MB of free disk space");
  }

  /** Restarts a node that could go on running. Returns only if that fails. */
  synchronized void restart() {
    LOG.warn("restarting to repair this node");
    restart.now(REPAIR);
  }

  /**
   * The state has been opened. If a compaction stops it, it can be reopened without compactions.
   */
  void running() {
    mayReopen = !startsDamaged;
  }

  /**
   * Restarts the process instead of letting it halt, if the cause is damage that a restart can deal
   * with. Any thread.
   *
   * @param cause may be null
   */
  public synchronized void restartIfDamage(ExitCode code, Throwable cause) {
    Optional<Finding> finding = Optional.ofNullable(cause).flatMap(RestartRepair::damageIn);
    if (finding.isEmpty()) {
      return;
    }
    try {
      new DamageRecord(directory).add(finding.get());
      // Without the record, the next start would fail and restart in the same way.
      boolean isRecorded = new DamageRecord(directory).has(finding.get().part());
      boolean reopens = mayReopen && finding.get().part() == Finding.Part.STATE;
      Optional<String> objection = reopens ? Optional.empty() : budget.objection();
      objection.ifPresent(reason -> LOG.error("the damage is not repaired: {}", reason));
      if (isRecorded && objection.isEmpty()) {
        LOG.warn(
            "restarting, because this node cannot go on with the damage: {}",
            finding.get().detail());
        restart.now(reopens ? REOPEN : code.name());
      }
    } catch (IOException e) {
      LOG.error("cannot record the damage", e);
    }
  }

  private static Optional<Finding> damageIn(Throwable failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof LogDamagedException) {
        return Optional.of(new Finding(Finding.Part.LOG, cause.getMessage()));
      }
      Finding.Part part = partOf(cause);
      if (part != null && Corruption.caused(cause)) {
        return Optional.of(new Finding(part, Reasons.of(cause)));
      }
    }
    return Optional.empty();
  }

  private static Finding.Part partOf(Throwable cause) {
    if (cause instanceof SnapshotDamagedException) {
      return Finding.Part.SNAPSHOT;
    }
    if (cause instanceof StoreException) {
      return Finding.Part.STATE;
    }
    return cause instanceof DamagedFileException ? Finding.Part.METADATA : null;
  }

  /** The barrier of the rebuild with which this process started. */
  Optional<Barrier> barrier() {
    return rebuild;
  }

  /** The floor of that rebuild, which must be set before Ratis starts. */
  public Optional<Floor> floor() {
    return rebuild.map(Barrier::floor);
  }

  /**
   * The repaired node has caught up, and a scrub found no damage.
   *
   * @param isProven whether its log is shown to continue the barrier, if there was one
   */
  void verified(boolean isProven) throws IOException {
    if (isProven && !quarantine.hasReplacedBarrier()) {
      quarantine.discard();
      LOG.info("the repair is verified, and the damaged files are deleted");
    } else {
      LOG.warn(
          "the repair is complete, but the new log does not show that it continues the old one. The"
              + " old files are kept in {}: delete them if no command is missing",
          quarantine.keep());
    }
    gate.release();
  }

  /** Closes the connections to the other nodes, once the scrubber has ended. */
  public void close() {
    gate.close();
  }
}
