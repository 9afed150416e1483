package io.rialto.node.repair;

import com.google.common.util.concurrent.Uninterruptibles;
import io.rialto.files.DurableFiles;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Finding;
import io.rialto.node.health.Problem;
import io.rialto.node.process.Reasons;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs a running node when that is due or asked for, and sees each finding through to its repair.
 * It has one thread for that; the public methods are for any thread.
 */
public final class Scrubber implements AutoCloseable {
  /** The pause after a scrub or a repair has failed. */
  private static final int REPAIR_RETRY_MILLIS = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  private final RaftNode node;
  private final Path directory;
  private final RepairOptions options;
  private final RestartRepair restart;
  private final SpaceReclaim space;
  private final Path stamp;
  private final List<KnownFile> fixedFiles = new ArrayList<>();
  private final ScheduledExecutorService thread = Schedulers.daemon("rialto-scrub");
  private final ExecutorService transfers = Schedulers.daemon("rialto-snapshot-check");
  private final AtomicReference<CompletableFuture<ScrubReply>> requested = new AtomicReference<>();
  private final RepairReservation reservation =
      new RepairReservation(
          () ->
              scrubNow().thenApply(result -> result.getDamageCount() == 0 || result.getRepaired()),
          System::nanoTime);
  private final LongAdder repairs = new LongAdder();
  private volatile boolean isUnverified;
  private volatile String prospect = "";
  private volatile long scrubbedMillis;
  private boolean awaitsQuorum;
  private boolean hasFailed;
  private long retryNanos = System.nanoTime();

  /**
   * Comes before the node's start.
   *
   * @param shortage says how low the disk is, or null if it is not
   */
  public Scrubber(
      RaftNode node,
      Path directory,
      RepairOptions options,
      RestartRepair restart,
      Supplier<String> shortage)
      throws IOException {
    Directories.deleteFully(Scrub.scratch(directory));
    this.node = node;
    this.directory = directory;
    this.options = options;
    this.restart = restart;
    space = new SpaceReclaim(node, directory, shortage);
    stamp = DataFile.LAST_SCRUB.in(directory);
    isUnverified = !new Quarantine(directory).isEmpty();
    node.storage()
        .verifySnapshotsWith(
            snapshot -> CompletableFuture.supplyAsync(() -> isIntact(snapshot), transfers));
    node.monitor().problems().add(this::problem);
    node.monitor().problems().add(space::problem);
  }

  /** Comes after the node's start. */
  public void start() throws IOException {
    restart.running();

    for (DataFile file : DataFile.with(DataFile.Trait.FIXED)) {
      fixedFiles.add(new KnownFile(file.in(directory)));
    }
    if (Files.notExists(stamp)) {
      Files.createFile(stamp);
    }
    scrubbedMillis = Files.getLastModifiedTime(stamp).toMillis();
    thread.scheduleWithFixedDelay(
        this::look, 0, RepairLimits.REPAIR_LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Completes with the result of a scrub that begins after this call. Callers that wait share one.
   */
  public CompletableFuture<ScrubReply> scrubNow() {
    return requested
        .updateAndGet(waiting -> waiting == null ? new CompletableFuture<>() : waiting)
        .copy();
  }

  public RepairReservation reservation() {
    return reservation;
  }

  /** When the last scrub ended; before the first, when the directory was first used. */
  public long scrubbedMillis() {
    return scrubbedMillis;
  }

  /** Repairs that were verified since this JVM started. */
  public long repairs() {
    return repairs.sum();
  }

  private Optional<Problem> problem() {
    Optional<Problem> damaged =
        node.storage()
            .damage()
            .summary()
            .map(summary -> new Problem(Problem.Cause.DAMAGED, summary + prospect));
    return damaged.isPresent() || !isUnverified
        ? damaged
        : Optional.of(
            new Problem(
                Problem.Cause.REBUILDING,
                "this node found damage and is catching up after a repair. The old files stay in "
                    + new Quarantine(directory).root()
                    + " until the new ones are verified"));
  }

  private void look() {
    CompletableFuture<ScrubReply> asked = requested.getAndSet(null);
    try {
      if (asked != null) {
        asked.complete(scrub());
      } else if (System.nanoTime() - retryNanos >= 0) {
        proceed();
      }
    } catch (IOException | RuntimeException e) {
      if (asked != null) {
        asked.completeExceptionally(e);
      }
      if (!(e instanceof NotOpenException) && !thread.isShutdown()) {
        LOG.warn("a scrub or repair failed, and is tried again: {}", Reasons.of(e));
        prospect = ". The repair failed, and is tried again: " + Reasons.of(e);
        retryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(REPAIR_RETRY_MILLIS);
      }
    }
  }

  private void proceed() throws IOException {
    space.look();
    if (isScrubDue()) {
      scrub();
    } else if (!node.storage().damage().isEmpty() && !awaitsQuorum) {
      Optional<RebuildGate.Objection> objection = restart.objection();
      if (objection.isEmpty()) {
        restart.restart();
        throw new IOException("the process cannot restart itself; see its log");
      }
      explain(objection.get().reason());
    }
  }

  private void explain(String objection) {
    String now = ". Not repaired yet: " + objection;
    if (!now.equals(prospect)) {
      LOG.warn("the damage is not repaired yet: {}", objection);
    }
    prospect = now;
  }

  /**
   * The wall clock counts, so that restarts do not put it off. A clock that jumps causes an early
   * scrub.
   */
  private boolean isScrubDue() {
    long intervalMillis = TimeUnit.SECONDS.toMillis(options.scrubIntervalSeconds);
    return node.storage().damage().takeSuspicion()
        || hasFailed
        || (awaitsQuorum && node.monitor().ready())
        || (isUnverified && node.storage().damage().isEmpty() && hasCaughtUp())
        || (intervalMillis > 0
            && Math.abs(System.currentTimeMillis() - scrubbedMillis) >= intervalMillis);
  }

  private boolean hasCaughtUp() {
    return node.monitor().ready()
        && restart.barrier().stream()
            .allMatch(
                barrier ->
                    node.machine().standing().applied().index() >= barrier.logIndex()
                        && (barrier.incarnation() == 0
                            || barrier.incarnation() == node.machine().standing().clusterLife()));
  }

  /** Whether the new log is shown to have all that the old files could hold. */
  private boolean continuesOldFiles() throws IOException {
    Optional<Barrier> barrier = restart.barrier();
    return barrier.isEmpty()
        || node.storage().log().proves(barrier.get().term(), barrier.get().logIndex());
  }

  private ScrubReply scrub() throws IOException {
    hasFailed = true;
    boolean verifiesRepair = isUnverified && hasCaughtUp();
    // Before the pass, during which the log may be purged.
    boolean isProven = verifiesRepair && continuesOldFiles();
    Scrub first = pass();
    ScrubReply.Builder result = ScrubReply.newBuilder().setVerifiedBytes(first.bytes());
    first.findings().stream()
        .limit(RepairLimits.SCRUB_FINDINGS_MAX)
        .map(Finding::detail)
        .forEach(result::addDamage);
    boolean mayRepair = options.repairsPerDay > 0;
    awaitsQuorum = mayRepair && first.needsSnapshot() && !node.monitor().ready();
    if (mayRepair && first.repair() && pass().findings().isEmpty()) {
      LOG.warn("the damage is repaired");
      result.setRepaired(true);
      repairs.increment();
      awaitsQuorum = false;
    }
    if (awaitsQuorum) {
      explain("this node has to catch up with a leader first");
    }
    if (verifiesRepair && node.storage().damage().isEmpty()) {
      restart.verified(isProven);
      isUnverified = false;
      repairs.increment();
    }
    hasFailed = false;
    scrubbedMillis = System.currentTimeMillis();
    DurableFiles.write(stamp, "");
    return result.build();
  }

  private Scrub pass() throws IOException {
    Scrub scrub = Scrub.of(node, directory, fixedFiles, options.scrubBytesPerSecond);
    node.storage().damage().replace(scrub.findings());
    if (scrub.findings().isEmpty()) {
      prospect = "";
      LOG.info("scrub: verified {} bytes and found no damage", scrub.bytes());
    }
    return scrub;
  }

  private boolean isIntact(StoredSnapshot snapshot) {
    try {
      List<String> faults = Scrub.unthrottled(directory).faults(snapshot);
      if (Files.notExists(snapshot.directory())) {
        // Usually a newer one has replaced it.
        node.storage().damage().suspect();
        return false;
      }
      if (!faults.isEmpty()) {
        node.storage().damage().add(new Finding(Finding.Part.SNAPSHOT, faults.get(0)));
      }
      return faults.isEmpty();
    } catch (IOException | RuntimeException e) {
      LOG.warn("the snapshot {} cannot be verified, and is not sent", snapshot.directory(), e);
      return false;
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }

  /**
   * Also waits for work in progress, after Ratis has stopped. It does not interrupt it, since a
   * failed read could be taken for damage.
   */
  public void closeAndWait() {
    close();
    transfers.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(thread);
    Uninterruptibles.awaitTerminationUninterruptibly(transfers);
  }
}
