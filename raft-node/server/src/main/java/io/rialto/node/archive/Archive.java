package io.rialto.node.archive;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.chassis.StateReader;
import io.rialto.node.objects.ObjectStore;
import io.rialto.node.objects.StoreAddress;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.ObjectCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A node's archive: what writes it in the background, and what reads it for callers. Thread-safe.
 */
public final class Archive implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
  private static final String README = "rialto-archive.txt";
  private static final String README_TEXT =
      "Audit events of a Rialto cluster. Its nodes and backups no longer have them: delete nothing.\n";

  private final ReplicatedMachine machine;
  private final ArchivePeers peers;
  private final Path dataDirectory;
  private final ArchiveStores stores;
  private final Scratch scratch;
  private final ObjectCache cache;
  private final Archiver archiver;
  private final Restorer restorer;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2, new ThreadFactoryBuilder().setDaemon(true).setNameFormat("rialto-archive-%d").build());
  private volatile boolean isUsed;

  public Archive(
      ReplicatedMachine machine, ArchivePeers peers, ArchiveStores stores, Path dataDirectory) {
    this.machine = machine;
    this.peers = peers;
    this.stores = stores;
    this.dataDirectory = dataDirectory;
    scratch = new Scratch(dataDirectory.resolve("archive-cache"));
    cache = new ObjectCache(stores, scratch, Limits.ARCHIVE_CACHE_BYTES);
    archiver = new Archiver(machine, peers, new SegmentTransfers(stores, scratch), stores);
    restorer = new Restorer(machine, peers, cache);
  }

  /** Until there is a policy, it costs a look a second. */
  public void start() {
    repeat(this::startOnceUsed, 4L * Limits.ARCHIVE_LOOK_MILLIS);
  }

  private void startOnceUsed() {
    if (!isUsed && !state().stores().isEmpty()) {
      isUsed = true;
      repeat(archiver::look, Limits.ARCHIVE_LOOK_MILLIS);
      repeat(restorer::look, 4L * Limits.ARCHIVE_LOOK_MILLIS);
    }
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
   * Whether archiving fails or stalls here, the store hangs, or a reader has met a missing or
   * damaged object.
   */
  public boolean hasAlarm() {
    return archiver.isFailing() || stores.isStuck() || cache.hasLostObjects();
  }

  /** Why a newcomer must not ask for a vote yet; null if it may. */
  public String whyNoVote() {
    try {
      return archiver.whyNoVote(state());
    } catch (NotOpenException installing) {
      return installing.getMessage();
    }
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

  /** Reads every object from the store, and tells of each; blocks. */
  public void verify(StateReader view, Consumer<ObjectCheck> checks) throws IOException {
    ArchiveState state = ArchiveState.in(view);
    Runnable heartbeat = () -> checks.accept(ObjectCheck.getDefaultInstance());
    for (long end : Segments.ends(view, 0, state.watermark())) {
      for (ArchiveObject object : ArchiveObject.of(Segments.endingAt(view, end))) {
        ObjectCheck.Builder check = ObjectCheck.newBuilder().setObject(object.key());
        try {
          check.setIsCold(!cache.verify(state, object, heartbeat));
        } catch (ArchiveException fault) {
          if (fault.kind() != ArchiveException.Kind.LOST) {
            throw fault;
          }
          check.setFault(fault.getMessage());
        }
        checks.accept(check.build());
      }
    }
  }

  /** Writes to a store and reads from it; blocks. Returns why it cannot be the archive, if so. */
  public Optional<String> tryStore(StoreAddress address) {
    if (Path.of(address.url()).normalize().startsWith(dataDirectory.normalize())) {
      return Optional.of(address.url() + " is inside a node's data directory");
    }
    try (ObjectStore store = address.open();
        Scratch.File file = scratch.newFile()) {
      if (store.head(README).isEmpty()) {
        store.put(README, Files.writeString(file.path(), README_TEXT));
      }
      store.get(README, file.path());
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
