package io.rialto.node.archive;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.health.Problem;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.ObjectCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A node's archive: what writes it in the background, and what reads it for callers. Thread-safe.
 */
public final class Archive implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
  private static final long REPORT_MILLIS = 2_000;

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final Path dataDirectory;
  private final ArchiveStores stores;
  private final StoreClaim claim;
  private final ObjectCache cache;
  private final Archiver archiver;
  private final Restorer restorer;
  private final Pruner pruner;
  private final ArchiveScrubber scrubber;
  private final Pause faultReport;
  private final Pause rewording;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          5, new ThreadFactoryBuilder().setDaemon(true).setNameFormat("rialto-archive-%d").build());
  private volatile boolean isUsed;

  /** As of the latest look, for callers that must not wait for the state. */
  private volatile ArchiveState seen;

  /**
   * @param restoredLife the cluster incarnation that a restore began in this directory, or 0
   */
  public Archive(
      ReplicatedMachine machine,
      ArchivePeers peers,
      ArchiveStores stores,
      Path dataDirectory,
      long restoredLife) {
    this.machine = machine;
    this.peers = peers;
    this.stores = stores;
    this.dataDirectory = dataDirectory;
    Scratch scratch = new Scratch(DataFile.ARCHIVE_CACHE.in(dataDirectory));
    claim =
        new StoreClaim(
            machine, stores, scratch, restoredLife, DirectoryMark.ofCopiedCluster(dataDirectory));
    SegmentRepair repair = new SegmentRepair(machine, peers, stores, claim, scratch);
    scrubber = new ArchiveScrubber(machine, peers, repair, claim, stores);
    pruner = new Pruner(machine, repair, claim, stores);
    cache = new ObjectCache(stores, scratch, ArchiveLimits.ARCHIVE_CACHE_BYTES, scrubber::suspect);
    archiver = new Archiver(machine, peers, new SegmentTransfers(stores, scratch), claim, stores);
    faultReport = stores.newPause();
    rewording = stores.newPause();
    restorer = new Restorer(machine, peers, cache);
  }

  /** Until there is a policy, it costs a look a second. */
  public void start() {
    repeat(this::startOnceUsed, 4L * ArchiveLimits.ARCHIVE_LOOK_MILLIS);
  }

  private void startOnceUsed() {
    ArchiveState state = state();
    if (!isUsed && (!state.stores().isEmpty() || state.deletedUpTo() > 0)) {
      isUsed = true;
      looks().forEach(look -> repeat(look, ArchiveLimits.ARCHIVE_LOOK_MILLIS));
      repeat(restorer::look, 4L * ArchiveLimits.ARCHIVE_LOOK_MILLIS);
    }
  }

  /** The background work. Each part has a thread, because a call to the store can hang. */
  List<Runnable> looks() {
    return List.of(
        withAStore(archiver::look),
        onceCaughtUp(pruner::look),
        withAStore(scrubber::look),
        withAStore(this::reportFault));
  }

  /** Once a retention period has deleted events, a store that was named earlier is of no use. */
  private Runnable withAStore(Consumer<ArchiveState> look) {
    return onceCaughtUp(
        state -> {
          if (!state.stores().isEmpty() && state.deletedUpTo() == 0) {
            look.accept(state);
          }
        });
  }

  private Runnable onceCaughtUp(Consumer<ArchiveState> look) {
    return () -> {
      boolean hasCaughtUp = machine.hasCaughtUp();
      ArchiveState state = state();
      seen = state;
      if (hasCaughtUp) {
        look.accept(state);
      }
    };
  }

  private void repeat(Runnable look, long millis) {
    Runnable guarded =
        () -> {
          try {
            look.run();
          } catch (NotOpenException | RejectedExecutionException away) {
            LOG.debug("the node is starting, stopping or installing a snapshot", away);
          } catch (RuntimeException e) {
            LOG.atLevel(threads.isShutdown() ? Level.DEBUG : Level.ERROR)
                .log("archiving failed", e);
          }
        };
    threads.scheduleWithFixedDelay(guarded, 0, millis, TimeUnit.MILLISECONDS);
  }

  /** Throws {@link NotOpenException} while the node has no state. */
  public ArchiveState state() {
    try (StateView view = machine.briefView()) {
      return ArchiveState.in(view);
    }
  }

  /**
   * Whether archiving fails or stalls here, the store hangs, or an object is missing or damaged.
   */
  public boolean hasAlarm() {
    return archiver.isStalled() || problem().isPresent();
  }

  /** It never blocks. Waiting for another voter's confirmation is no problem of this node. */
  public Optional<Problem> problem() {
    ArchiveState state = seen;
    String fault = fault(state);
    if (fault.isEmpty() && state != null && !state.holdings().missing().isEmpty()) {
      fault = LossText.of(state.holdings().missing());
    }
    return fault.isEmpty()
        ? Optional.empty()
        : Optional.of(new Problem(Problem.Cause.ARCHIVE, fault + "; see `archive status`"));
  }

  private String fault(ArchiveState state) {
    if (state != null && state.deletedUpTo() > 0) {
      return "";
    }
    return Stream.of(
            state == null ? "" : scrubber.fault(state),
            archiver.fault(),
            pruner.fault(),
            stores.isStuck() ? "a call to the archive's store hangs" : "")
        .filter(fault -> !fault.isEmpty())
        .findFirst()
        .map(ArchiveMessages::shortened)
        .orElse("");
  }

  /** A fault's words can change with every attempt, so new words alone are reported rarely. */
  private void reportFault(ArchiveState state) {
    if (!scrubber.hasLooked() || !faultReport.isOver()) {
      return;
    }
    String fault = fault(state);
    String reported = state.faults().getOrDefault(peers.nodeId(), "");
    boolean isNews =
        reported.isEmpty() != fault.isEmpty()
            || !LossText.parse(reported).equals(LossText.parse(fault));
    if (isNews || (!reported.equals(fault) && rewording.isOver())) {
      peers.report(ArchiveNote.newBuilder().setFault(fault));
      faultReport.begin(REPORT_MILLIS);
      rewording.begin(ArchiveLimits.ARCHIVE_RETRY_MILLIS_MAX);
    }
  }

  /** The replicated state, with what this node, the leader, has not logged. */
  public ArchiveStatus status(StateReader view) {
    ArchiveState state = ArchiveState.in(view);
    ArchiveStatus.Builder status = ArchiveMessages.status(view, peers.voters());
    String fault = fault(state);
    if (!fault.isEmpty()) {
      status.putFaults(peers.nodeId(), fault);
    }
    missing(state).ranges().forEach(range -> status.addMissing(ArchiveMessages.of(range)));
    ArchiveMessages.addMove(status, state, scrubber.move(state));
    return status.build();
  }

  private LogRanges missing(ArchiveState state) {
    return LossText.missing(state, peers.voters()).plus(scrubber.missing(state));
  }

  /**
   * Reads a view's events.
   *
   * @param heartbeat is run while the archive is waited for, and may throw to give up
   */
  public AuditHistory history(StateReader view, Runnable heartbeat) {
    return new AuditHistory(view, cache, heartbeat);
  }

  /**
   * If a read has met cold storage, has its range restored unless that is in progress.
   *
   * @return what the reader is told: then how far that has come, else the fault itself
   */
  public ArchiveException restoreIfCold(
      ArchiveException fault, StateReader view, String user, long fromIndex, long upToIndex) {
    if (fault.kind() != ArchiveException.Kind.COLD) {
      return fault;
    }
    long archived = Math.min(upToIndex, ArchiveState.in(view).watermark());
    Restore wanted = new Restore(user, fromIndex, archived, 0, 0);
    Restore running = Restore.of(view, user);
    if (running == null || !running.covers(wanted)) {
      peers.report(ArchiveNote.newBuilder().setRequestRestore(ArchiveMessages.of(wanted)));
    }
    String progress =
        running == null || running.total() == 0
            ? ""
            : ": " + running.ready() + " of " + running.total() + " segments are ready";
    return new ArchiveException(
        fault.kind(),
        "restoring this history from cold storage" + progress + ". That can take hours",
        fault);
  }

  /** Reads every object from the current store, and tells of each; blocks. */
  public void verify(StateReader view, Consumer<ObjectCheck> checks) throws IOException {
    ArchiveState state = ArchiveState.in(view);
    Runnable heartbeat = () -> checks.accept(ObjectCheck.getDefaultInstance());
    LogRanges missing = missing(state);
    for (long end : Segments.ends(view, 0, state.watermark())) {
      boolean isDeclared = state.holdings().declaredLost().contains(end);
      boolean isHeld = true;
      for (ArchiveObject object : ArchiveObject.of(Segments.endingAt(view, end))) {
        ObjectCheck.Builder check = ObjectCheck.newBuilder().setObject(object.key());
        try {
          check.setIsCold(!cache.verify(state, object, heartbeat));
        } catch (ArchiveException fault) {
          fault.rethrowUnless(ArchiveException.Kind.LOST);
          isHeld = false;
          if (isDeclared) {
            check.clearObject().setDeclaredLost(object.key());
          } else {
            check.setFault(fault.getMessage());
          }
        }
        checks.accept(check.build());
      }
      if (isDeclared ? isHeld : (!isHeld || missing.contains(end))) {
        scrubber.suspect(end);
      }
    }
  }

  /**
   * Marks a store as this cluster's, and reads the mark back; blocks. Returns why it cannot be the
   * archive, if so.
   */
  public Optional<String> tryStore(StoreAddress address) {
    if (Path.of(address.url()).normalize().startsWith(dataDirectory.normalize())) {
      return Optional.of(address.url() + " is inside a node's data directory");
    }
    try (StateView view = machine.briefView()) {
      // The log would refuse it too, but only after the store has been marked.
      Optional<String> conflict = Retention.in(view).whyNoArchive(ArchiveState.in(view));
      if (conflict.isPresent()) {
        return conflict;
      }
    }
    try (ObjectStore store = stores.openOnce(address)) {
      claim.take(store);
      return Optional.empty();
    } catch (ObjectStore.ColdException reached) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(peers.nodeId() + " cannot use the store: " + ArchiveStores.reason(e));
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    cache.close();
    stores.close();
  }
}
