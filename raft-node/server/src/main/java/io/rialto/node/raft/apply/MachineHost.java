package io.rialto.node.raft.apply;

import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.OtherMachineException;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.ops.Advice;
import io.rialto.node.ops.DamageRecord;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Finding;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Reasons;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.backup.RetainedLog;
import io.rialto.node.raft.election.SuccessionWatch;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.membership.Configuration;
import io.rialto.node.raft.ratis.EntryMessage;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.raft.ratis.SnapshotSource;
import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.raft.snapshot.SnapshotFigures;
import io.rialto.node.raft.snapshot.SnapshotMaker;
import io.rialto.node.raft.snapshot.Upkeep;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDamagedException;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreFigures;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.log.LogEntry;
import io.rialto.ratis.PatchContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine's state machine: applies entries, takes and loads snapshots, and tells who leads.
 *
 * <p>The engine applies on one thread, in log order; pausing and shutting down come from others,
 * hence the lock. The engine replays from its newest snapshot, while the live database may be ahead
 * of it after a restart: entries that it holds already are passed over. Whatever goes wrong here
 * halts the node, because the engine would go on without a state machine and still look alive.
 */
public final class MachineHost extends BaseStateMachine
    implements PatchContext.Owner, SnapshotSource {
  private static final Logger LOG = LoggerFactory.getLogger(MachineHost.class);

  private final SnapshotStorage snapshots = new SnapshotStorage();
  private final SnapshotMaker maker = new SnapshotMaker(snapshots);
  private final LiveDirectory live;
  private final RaftSafety safety;
  private final DamageRecord damage;
  private final StoreOptions storeOptions;
  private final HostedMachine blueprint;
  private final Optional<TakeoverGate> gate;
  private final FailStop failStop;
  private final Runnable leadershipChanged;
  private final Membership membership;
  private final DivergenceDetector divergence;
  private final RatisShutdown shutdown;
  private final Upkeep upkeep;
  private final UnaryOperator<Entry> received;
  private final AppliedEntries applied = new AppliedEntries();
  private final SuccessionWatch succession = new SuccessionWatch();
  private final ApplyFigures applying = new ApplyFigures();
  private final EntryDecoder decoder;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile MachineState state;
  private volatile Standing standing;
  private volatile RetainedLog keptLog;
  private volatile Function<StoredSnapshot, CompletableFuture<Boolean>> verifier =
      snapshot -> CompletableFuture.completedFuture(true);
  private volatile boolean leaderReady;
  private volatile boolean closing;
  private long pausedNanos;

  /** An entry was left out, at a stop or before an install; none behind it may be applied. */
  private volatile boolean hasGap;

  /**
   * @param directory the node's data directory
   * @param received what the machine gets of an entry: the same, but in tests that corrupt a
   *     replica
   */
  public MachineHost(
      LiveDirectory live,
      RaftSafety safety,
      DamageRecord damage,
      StoreOptions storeOptions,
      HostedMachine blueprint,
      Optional<TakeoverGate> gate,
      Membership membership,
      Upkeep upkeep,
      FailStop failStop,
      Path directory,
      Consumer<String> removed,
      UnaryOperator<Entry> received,
      Runnable leadershipChanged) {
    this.live = live;
    this.safety = safety;
    this.damage = damage;
    this.storeOptions = storeOptions;
    this.blueprint = blueprint;
    this.decoder = new EntryDecoder(blueprint);
    this.gate = gate;
    this.membership = membership;
    this.divergence =
        new DivergenceDetector(membership, blueprint, applied, directory, this::flush, failStop);
    this.shutdown = new RatisShutdown(this::division, membership, removed, failStop);
    this.upkeep = upkeep;
    this.failStop = failStop;
    this.received = received;
    this.leadershipChanged = leadershipChanged;
  }

  @Override
  public PatchContext patchContext() {
    return safety.context();
  }

  // Life cycle.

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    getLifeCycle().startAndTransition(() -> open(storage), IOException.class);
  }

  /** Halts inside the transition: Ratis logs a stack trace of its own for one that fails. */
  private void open(RaftStorage storage) throws IOException {
    try {
      safety.syncLog();
      snapshots.init(storage);
      keptLog = RetainedLog.in(storage.getStorageDir().getRoot().toPath());
      long start = System.nanoTime();
      load();
      safety.recoverLog(membership.nodeId(), storage, snapshots.getLatestSnapshot());
      maker.opened(state.applied().index(), millisSince(start));
    } catch (LogDamagedException e) {
      failStop.halt(ExitCode.LOG_DAMAGED, e.getMessage(), e);
      throw e;
    } catch (SnapshotDamagedException e) {
      failStop.halt(ExitCode.SNAPSHOT, e.getMessage() + ". " + Advice.REBUILD_OR_RECOVER, e);
      throw e;
    } catch (OtherMachineException | OtherRevisionException e) {
      failStop.halt(ExitCode.IDENTITY, e.getMessage(), null);
      throw e;
    } catch (IOException | UncheckedIOException | StoreException | IllegalStateException e) {
      failStop.halt(ExitCode.STORE, "the state cannot be opened: " + e.getMessage(), e);
      throw e;
    }
  }

  /**
   * Damage that only a reader meets fails that read. Any other failure of the store halts the node.
   */
  private void damaged(StoreException failure) {
    if (!closing && !(failure.isOfView() && recordIfDamage(failure))) {
      failStop.halt(ExitCode.STORE, failure.getMessage(), failure);
    }
  }

  private boolean recordIfDamage(Exception failure) {
    boolean isDamage = Corruption.caused(failure);
    if (isDamage) {
      damage.add(new Finding(Finding.Part.STATE, Reasons.of(failure)));
      // At once: closing the failed view would start a compaction of that very file.
      updateCompactions();
    }
    return isDamage;
  }

  /** Then no snapshot is taken: it would be damaged too, and replace log that a recovery needs. */
  public boolean isStateDamaged() {
    return damage.has(Finding.Part.STATE);
  }

  /** Sets what verifies a snapshot before it is sent to a follower. */
  public void verifySnapshotsWith(Function<StoredSnapshot, CompletableFuture<Boolean>> check) {
    verifier = check;
  }

  @Override
  public CompletableFuture<Boolean> verify(SnapshotInfo snapshot) {
    return verifier.apply(SnapshotStorage.stored(snapshot));
  }

  @Override
  public void logUnreadable() {
    damage.suspect();
  }

  @Override
  public void pause() {
    maker.rest();
    lock.lock();
    try {
      pausedNanos = System.nanoTime();
      divergence.installing(standing);
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void reinitialize() throws IOException {
    lock.lock();
    try {
      getLifeCycle().startAndTransition(this::load, IOException.class);
      patchContext()
          .configuration()
          .entry()
          .ifPresent(stored -> Configuration.read(stored.getConfigurationEntry(), membership));
      maker.installed(millisSince(pausedNanos));
    } catch (OtherRevisionException e) {
      failStop.halt(ExitCode.IDENTITY, "the leader's snapshot is refused: " + e.getMessage(), null);
      throw e;
    } catch (IOException | RuntimeException e) {
      failStop.halt(ExitCode.SNAPSHOT, "an installed snapshot cannot be loaded", e);
      throw e;
    } finally {
      lock.unlock();
    }
  }

  private void load() throws IOException {
    MachineState before = state;
    if (before != null) {
      state = null;
      before.close();
    }
    StoredSnapshot newest = snapshots.rescan();
    if (!snapshots.directory().unusable().isEmpty()) {
      damage.suspect();
    }
    MachineState opened =
        before != null && newest != null && newest.index() > before.applied().index()
            ? MachineState.install(live, newest, storeOptions, blueprint, this::damaged)
            : MachineState.open(
                live, newest, storeOptions.compacting(!isStateDamaged()), blueprint, this::damaged);
    AppliedMark mark = opened.applied();
    boolean newestIsOfEarlierForm =
        newest != null && opened.wasUpgraded() && newest.index() < mark.index();
    // If the log has lost entries that the state holds, their indexes must not be used again.
    boolean isAheadOfLog =
        before == null
            && newest != null
            && mark.index() > Math.max(newest.index(), safety.lastIndexAtStartup());
    // A newer snapshot, for which the log was purged, is damaged or gone.
    boolean isBehindLog =
        before == null
            && newest != null
            && mark.index() > newest.index()
            && safety.firstIndexAtStartup() > newest.index() + 1;
    if ((newest == null && mark.index() > 0)
        || newestIsOfEarlierForm
        || isAheadOfLog
        || isBehindLog) {
      // Without a snapshot the engine would replay from the first entry, which may have been
      // purged. And whoever started from one of an earlier form would upgrade before the entries
      // behind it, which were applied to rows of that form: its hash would differ.
      newest = opened.snapshot(snapshots.directory(), mark.term(), mark.index());
      snapshots.publish(newest);
    }
    standing = opened.machine().standing();
    divergence.loaded(standing);
    hasGap = false;
    state = opened;
    if (newest != null) {
      setLastAppliedTermIndex(TermIndex.valueOf(newest.term(), newest.index()));
    }
    maker.begin(newest == null ? 0 : newest.index());
    applied.loaded(mark);
  }

  /**
   * Tells that the node is being stopped on purpose: what the engine ends from now on is no
   * failure.
   */
  public void closing() {
    closing = true;
  }

  public HostedMachine blueprint() {
    return blueprint;
  }

  @Override
  public void close() {
    if (!closing) {
      shutdown.halt("Ratis closed its state machine");
    }
    lock.lock();
    try {
      MachineState open = state;
      if (open != null) {
        state = null;
        open.close();
      }
    } finally {
      lock.unlock();
    }
  }

  // Entries.

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) {
    return TransactionContext.newBuilder()
        .setServerRole(RaftPeerRole.LEADER)
        .setStateMachine(this)
        .setClientRequest(request)
        .setLogData(request.getMessage().getContent())
        .setStateMachineContext(request.getMessage())
        .build();
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto logged = transaction.getLogEntry();
    try {
      apply(logged, transaction.getStateMachineContext());
    } catch (OtherRevisionException e) {
      hasGap = true;
      failStop.halt(ExitCode.IDENTITY, e.getMessage(), null);
      throw e;
    } catch (StoreException e) {
      hasGap = true;
      failStop.halt(ExitCode.STORE, "entry " + logged.getIndex() + " could not be stored", e);
      throw e;
    } catch (Exception | Error e) {
      hasGap = true;
      failStop.halt(
          ExitCode.APPLY, "entry " + logged.getIndex() + " could not be applied" + advice(), e);
      throw new IllegalStateException("entry " + logged.getIndex() + " could not be applied", e);
    }
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  private String advice() {
    return gate.isEmpty()
        ? ". Keep the data directory; if every node halts here, see docs/operating/recovery.md"
        : " by the state machine. If the fault is in its jar, start every node with a fixed one"
            + " (docs/operating/state-machines.md)";
  }

  private boolean isApplying() {
    return !hasGap && getLifeCycleState() == LifeCycle.State.RUNNING;
  }

  /** Without the lock, for the gate may wait for other nodes. Null if the entry is left out. */
  private Entry admit(Entry entry) throws IOException, InterruptedException {
    if (gate.isEmpty()) {
      return entry;
    }
    Optional<Entry> admitted = gate.get().admit(entry, standing, () -> !closing && isApplying());
    if (admitted.isEmpty()) {
      hasGap = true;
    }
    return admitted.orElse(null);
  }

  private EntryResult apply(Entry entry, boolean withBodies) throws IOException {
    EntryResult result = state.compute(entry, withBodies);
    Standing after = state.machine().standing();
    if (gate.isPresent()) {
      divergence.haltIf(gate.get().contradiction(result, after.codeDigest()), standing);
      gate.get().applied(result);
    }
    state.store(result);
    standing = after;
    return result;
  }

  private void apply(LogEntryProto logged, Object context)
      throws IOException, InterruptedException {
    long index = logged.getIndex();
    EntryMessage own = context instanceof EntryMessage message ? message : null;
    EntryResult result;
    long start = System.nanoTime();
    LogEntry entry = null;
    Entry decoded = null;
    if (isApplying() && index > standing.applied().index()) {
      entry = parse(logged, own);
      decoded = admit(decoder.decode(index, logged.getTerm(), entry));
    }
    lock.lock();
    try {
      if (!isApplying()) {
        // Paused for an install: the snapshot holds this entry, and waiting would block the install
        // itself.
        return;
      }
      if (decoded != null) {
        divergence.compare(entry.getHashReportsList(), standing);
        result = apply(received.apply(decoded), own != null);
        applying.applied(decoded.operations().size(), System.nanoTime() - start);
        applying.holds(state.machine().openSessions());
        maker.applied(state.writeNanos());
        upkeep.applied(result, logged.getStateMachineLogEntry().getLogData().size());
      } else {
        result = null;
      }
      updateLastAppliedTermIndex(logged.getTerm(), index);
    } finally {
      lock.unlock();
    }
    if (result != null) {
      applied.announce(result);
      if (own != null) {
        succession.applied();
        own.result().complete(result);
      }
    }
  }

  private static LogEntry parse(LogEntryProto logged, EntryMessage own) throws IOException {
    return own != null
        ? own.entry()
        : LogEntry.parseFrom(logged.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
  }

  // Flushes and snapshots.

  /**
   * Puts what is in memtables into files, beside applying; not while a snapshot is being installed.
   */
  public void flush() {
    maintain(MachineState::flush);
  }

  /** Beside applying, like a flush. */
  public void deleteArchived(long upToIndex) {
    if (!isStateDamaged()) {
      maintain(open -> open.deleteArchived(upToIndex));
    }
  }

  /** Looks whether the state has failed where no call of ours was told. */
  public void requireSound() {
    maintain(MachineState::requireSound);
    updateCompactions();
  }

  private void updateCompactions() {
    maintain(open -> open.setCompacts(!isStateDamaged()));
  }

  private void maintain(Consumer<MachineState> work) {
    MachineState open = state;
    if (open == null || getLifeCycleState() != LifeCycle.State.RUNNING) {
      return;
    }
    try {
      work.accept(open);
    } catch (StoreException e) {
      if (open == state && getLifeCycleState() == LifeCycle.State.RUNNING) {
        damaged(e);
      }
    }
  }

  /** Makes a snapshot beside applying, for the engine to take. Not on the engine's threads. */
  public void makeSnapshot() {
    MachineState open = state;
    if (open == null
        || !applied.any()
        || isStateDamaged()
        || getLifeCycleState() != LifeCycle.State.RUNNING) {
      return;
    }
    try {
      maker.make(open);
    } catch (IOException | RuntimeException e) {
      if (open == state && !closing && !recordIfDamage(e)) {
        failStop.halt(ExitCode.SNAPSHOT, "a snapshot could not be made", e);
      }
    }
  }

  /** What was made beside applying; when a node stops, or at once after a start, here and now. */
  @Override
  public long takeSnapshot() throws IOException {
    // Waiting for the lock counts: the engine's apply thread is here, so nothing is applied.
    long start = System.nanoTime();
    lock.lock();
    try {
      TermIndex latest = getLastAppliedTermIndex();
      if (!isApplying() || latest.getIndex() < 0 || isStateDamaged()) {
        return -1;
      }
      // The engine deletes what the snapshot makes superfluous as soon as it has it.
      keptLog.keep(latest.getIndex());
      return maker.take(state, latest.getTerm(), latest.getIndex(), start).index();
    } catch (IOException | RuntimeException e) {
      failStop.halt(ExitCode.SNAPSHOT, "a snapshot could not be taken", e);
      throw e;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public SnapshotStorage getStateMachineStorage() {
    return snapshots;
  }

  // Leadership and failures.

  @Override
  public void notifyLeaderReady() {
    leaderReady = true;
    succession.ready();
    leadershipChanged.run();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    leaderReady = false;
    leadershipChanged.run();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    if (member.getPeerId().equals(leader)) {
      succession.elected();
    } else {
      succession.follows();
    }
    leadershipChanged.run();
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    failStop.halt(ExitCode.LOG, "the log failed", cause);
  }

  /** Called on the apply thread, in the log's order: all nodes judge by the same members. */
  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    Configuration.read(configuration, membership);
  }

  /** The others tell a node that they have let go when it asks for their votes. */
  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
    if (!closing) {
      shutdown.halt("Ratis shut down");
    }
  }

  private RaftServer.Division division() throws IOException {
    return getServer().join().getDivision(getGroupId());
  }

  // What the rest of the node asks.

  public boolean leaderReady() {
    return leaderReady;
  }

  public AppliedEntries applied() {
    return applied;
  }

  public DivergenceDetector divergence() {
    return divergence;
  }

  public SuccessionWatch succession() {
    return succession;
  }

  public ApplyFigures applyFigures() {
    return applying;
  }

  public RatisShutdown ratisShutdown() {
    return shutdown;
  }

  public SnapshotFigures snapshotFigures() {
    return maker.figures();
  }

  /** What the database says of itself; null while none is open. Any thread. */
  public StoreFigures storeFigures() {
    MachineState open = state;
    try {
      return open == null ? null : open.storeFigures();
    } catch (StoreException closed) {
      LOG.debug("the database is being closed or replaced", closed);
      return null;
    }
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  public StateView view() {
    return view(MachineState::view);
  }

  public StateView briefView() {
    return view(MachineState::briefView);
  }

  private StateView view(Function<MachineState, StateView> kind) {
    MachineState open = running();
    try {
      return kind.apply(open);
    } catch (StoreException closed) {
      if (open != state) {
        throw new NotOpenException();
      }
      throw closed;
    }
  }

  /** Takes no lock, so it is answered while a rule hangs. */
  public Standing standing() {
    running();
    return standing;
  }

  public <T> T withMachine(Function<Chassis, T> reader) {
    lock.lock();
    try {
      return reader.apply(running().machine());
    } finally {
      lock.unlock();
    }
  }

  /** Throws {@link NotOpenException} also while a snapshot is being installed. */
  public MachineState settledState() {
    if (closing || getLifeCycleState() != LifeCycle.State.RUNNING) {
      throw new NotOpenException();
    }
    return running();
  }

  private MachineState running() {
    MachineState open = state;
    if (open == null) {
      throw new NotOpenException();
    }
    return open;
  }

  /**
   * Where this node stands.
   *
   * @param applied with the index of the last entry that was passed, which may be the engine's own
   * @param clusterLife the life of the cluster then
   */
  public record End(AppliedMark applied, long clusterLife) {}

  public End end() {
    return withMachine(
        machine -> {
          AppliedMark mark = machine.applied();
          TermIndex latest = getLastAppliedTermIndex();
          // After a restart the state is ahead of what the engine has passed since.
          AppliedMark end =
              latest == null || hasGap || latest.getIndex() <= mark.index()
                  ? mark
                  : new AppliedMark(
                      latest.getIndex(), latest.getTerm(), mark.logTimeMillis(), mark.hash());
          return new End(end, machine.clusterLife());
        });
  }

  /** What backups need of the log. */
  public RetainedLog keptLog() {
    RetainedLog open = keptLog;
    if (open == null) {
      throw new NotOpenException();
    }
    return open;
  }

  /** The newest snapshot on the disk; empty if there is none. */
  public Optional<StoredSnapshot> newestSnapshot() throws IOException {
    return snapshots.directory().list().stream().findFirst();
  }

  /** The index of the newest snapshot, 0 if there is none. */
  public long snapshotIndex() {
    return snapshots.getLatestSnapshot() == null ? 0 : snapshots.getLatestSnapshot().getIndex();
  }
}
