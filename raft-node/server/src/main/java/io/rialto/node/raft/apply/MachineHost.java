package io.rialto.node.raft.apply;

import io.rialto.node.backup.retention.RetainedLog;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.OtherMachineException;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Membership;
import io.rialto.node.process.Advice;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.Configuration;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.election.SuccessionWatch;
import io.rialto.node.raft.ratis.EntryMessage;
import io.rialto.node.raft.ratis.SnapshotSource;
import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.SnapshotDamagedException;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreFigures;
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
import java.util.function.Function;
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

/**
 * The engine's state machine: applies entries, takes and loads snapshots, and tells who leads.
 *
 * <p>The engine applies on one thread, in log order; pausing and shutting down come from others,
 * hence the lock. The engine replays from its newest snapshot, while the live database may be ahead
 * of it after a restart: entries that it holds already are passed over. Whatever goes wrong here
 * halts the node, because the engine would go on without a state machine and still look alive.
 *
 * <p>{@link StateFiles} opens the state, {@link EntryApplier} changes it, and {@link LiveState}
 * shares it with other threads. Only this class takes the lock.
 */
public final class MachineHost extends BaseStateMachine
    implements PatchContext.Owner, SnapshotSource {
  private final SnapshotStorage snapshots = new SnapshotStorage();
  private final SnapshotMaker maker = new SnapshotMaker(snapshots);
  private final StateFiles files;
  private final LiveState state;
  private final EntryApplier applier;
  private boolean hasHome;
  private final HostedMachine blueprint;
  private final FailStop failStop;
  private final Runnable leadershipChanged;
  private final Membership membership;
  private final DivergenceDetector divergence;
  private final RatisShutdown shutdown;
  private final AppliedEntries applied = new AppliedEntries();
  private final SuccessionWatch succession = new SuccessionWatch();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile RetainedLog keptLog;
  private volatile Function<StoredSnapshot, CompletableFuture<Boolean>> verifier =
      snapshot -> CompletableFuture.completedFuture(true);
  private volatile boolean leaderReady;
  private long pausedNanos;

  public MachineHost(
      StateFiles files,
      ApplySettings settings,
      Membership membership,
      FailStop failStop,
      Runnable leadershipChanged) {
    this.files = files;
    this.blueprint = settings.blueprint();
    this.membership = membership;
    this.failStop = failStop;
    this.leadershipChanged = leadershipChanged;
    Path directory = files.directory();
    state = new LiveState(files, getLifeCycle(), failStop);
    divergence =
        new DivergenceDetector(membership, blueprint, applied, directory, this::flush, failStop);
    applier = new EntryApplier(settings, state, divergence, maker, failStop);
    blueprint.onRuleProgress(applied::advanced);
    shutdown =
        new RatisShutdown(
            this::division, membership, DirectoryMark.removed(directory)::set, failStop);
  }

  @Override
  public PatchContext patchContext() {
    return files.safety().context();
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
      files.safety().syncLog();
      snapshots.init(storage);
      keptLog = RetainedLog.in(storage.getStorageDir().getRoot().toPath());
      long start = System.nanoTime();
      load();
      files.safety().recoverLog(membership.nodeId(), storage, snapshots.getLatestSnapshot());
      maker.opened(state.get().applied().index(), millisSince(start));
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

  /** Then no snapshot is taken: it would be damaged too, and replace log that a recovery needs. */
  public boolean isStateDamaged() {
    return files.isStateDamaged();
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
    files.damage().suspect();
  }

  @Override
  public void pause() {
    maker.rest();
    lock.lock();
    try {
      pausedNanos = System.nanoTime();
      divergence.installing(applier.standing());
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
    MachineState before = state.close();
    StoredSnapshot newest = snapshots.rescan();
    if (!snapshots.directory().unusable().isEmpty()) {
      files.damage().suspect();
    }
    MachineState opened = files.open(before, newest, blueprint, state::damaged);
    AppliedMark mark = opened.applied();
    if (files.needsSnapshot(opened, newest, before == null)) {
      newest = opened.snapshot(snapshots.directory(), mark.term(), mark.index());
      snapshots.publish(newest);
    }
    applier.loaded(opened);
    membership.cluster().applied(mark.index(), applier.standing().clusterLife());
    state.publish(opened);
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
    state.closing();
  }

  public HostedMachine blueprint() {
    return blueprint;
  }

  @Override
  public void close() {
    if (!state.isClosing()) {
      shutdown.halt("Ratis closed its state machine");
    }
    lock.lock();
    try {
      state.close();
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

  /** Ratis calls this under the lock that guards its term, just before it appends the entry. */
  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws IOException {
    if (transaction.getStateMachineContext() instanceof EntryMessage own) {
      own.requireTerm(division().getInfo().getCurrentTerm());
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto logged = transaction.getLogEntry();
    try {
      apply(logged, transaction.getStateMachineContext());
    } catch (Exception | Error e) {
      throw applier.halt(logged.getIndex(), e);
    }
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  private void apply(LogEntryProto logged, Object context)
      throws IOException, InterruptedException {
    long index = logged.getIndex();
    EntryMessage own = context instanceof EntryMessage message ? message : null;
    EntryResult result;
    long start = System.nanoTime();
    LogEntry entry = null;
    Entry decoded = null;
    if (applier.isApplying() && index > applier.standing().applied().index()) {
      entry = parse(logged, own);
      learnMoves(entry, index);
      decoded = applier.admit(index, logged.getTerm(), entry);
    }
    lock.lock();
    try {
      if (!applier.isApplying()) {
        // Paused for an install: the snapshot holds this entry, and waiting would block the install
        // itself.
        return;
      }
      if (decoded != null) {
        int logBytes = logged.getStateMachineLogEntry().getLogData().size();
        result = applier.apply(entry, decoded, own != null, logBytes, start);
      } else {
        result = null;
      }
      updateLastAppliedTermIndex(logged.getTerm(), index);
    } finally {
      lock.unlock();
    }
    if (result != null) {
      recordIncarnation(result);
      recordOwnAddresses();
      applied.announce(result);
      if (own != null) {
        succession.applied();
        own.result().complete(result);
      }
    }
  }

  private void recordIncarnation(EntryResult result) {
    try {
      membership.cluster().applied(result.index(), result.clusterLife());
    } catch (IOException e) {
      throw new StoreException("the cluster's incarnation cannot be recorded", e);
    }
  }

  /** Before the state has the entry, after which it would not be applied again. */
  private void learnMoves(LogEntry entry, long index) {
    if (entry.getMovesCount() == 0) {
      return;
    }
    try {
      membership
          .moves()
          .learn(
              entry.getMovesList().stream()
                  .map(move -> move.toBuilder().setLogIndex(index).build())
                  .toList());
    } catch (IOException e) {
      throw new StoreException("the members' addresses cannot be stored", e);
    }
  }

  /** From now on a start at another address is known for a move. */
  private void recordOwnAddresses() {
    if (hasHome || !applier.standing().has(Feature.MEMBER_MOVES)) {
      return;
    }
    String id = membership.nodeId();
    try {
      if (membership.has(id) || membership.hasReadReplica(id)) {
        membership.moves().settleIfNew(membership.self());
        hasHome = true;
      }
    } catch (IOException e) {
      throw new StoreException("this node's addresses cannot be stored", e);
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
    state.maintain(MachineState::flush);
  }

  /** Beside applying, like a flush. */
  public void deleteArchived(long upToIndex) {
    if (!isStateDamaged()) {
      state.maintain(open -> open.deleteArchived(upToIndex));
    }
  }

  /** Looks whether the state has failed where no call of ours was told. */
  public void requireSound() {
    state.requireSound();
  }

  /** Makes a snapshot beside applying, for the engine to take. Not on the engine's threads. */
  public void makeSnapshot() {
    state.makeSnapshot(maker, applied);
  }

  /** What was made beside applying; when a node stops, or at once after a start, here and now. */
  @Override
  public long takeSnapshot() throws IOException {
    // Waiting for the lock counts: the engine's apply thread is here, so nothing is applied.
    long start = System.nanoTime();
    lock.lock();
    try {
      TermIndex latest = getLastAppliedTermIndex();
      if (!applier.isApplying() || latest.getIndex() < 0 || isStateDamaged()) {
        return -1;
      }
      // The engine deletes what the snapshot makes superfluous as soon as it has it.
      keptLog.keep(latest.getIndex());
      return maker.take(state.get(), latest.getTerm(), latest.getIndex(), start).index();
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
    if (!state.isClosing()) {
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

  /** Counts Ratis' own entries too. */
  public long lastAppliedIndex() {
    return getLastAppliedTermIndex().getIndex();
  }

  public DivergenceDetector divergence() {
    return divergence;
  }

  public SuccessionWatch succession() {
    return succession;
  }

  public ApplyFigures applyFigures() {
    return applier.figures();
  }

  public RatisShutdown ratisShutdown() {
    return shutdown;
  }

  public SnapshotFigures snapshotFigures() {
    return maker.figures();
  }

  /** What the database says of itself; null while none is open. Any thread. */
  public StoreFigures storeFigures() {
    return state.storeFigures();
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  public StateView view() {
    return state.view(MachineState::view);
  }

  public StateView briefView() {
    return state.view(MachineState::briefView);
  }

  /** Takes no lock, so it is answered while a rule hangs. */
  public Standing standing() {
    state.get();
    return applier.standing();
  }

  public <T> T withMachine(Function<Chassis, T> reader) {
    lock.lock();
    try {
      return reader.apply(state.get().machine());
    } finally {
      lock.unlock();
    }
  }

  /** Throws {@link NotOpenException} also while a snapshot is being installed. */
  public MachineState settledState() {
    return state.settled();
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
              latest == null || applier.hasGap() || latest.getIndex() <= mark.index()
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
