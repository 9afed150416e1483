package io.rialto.node.raft.server;

import io.rialto.node.health.Health;
import io.rialto.node.health.Problems;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.apply.ApplyFigures;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.apply.SnapshotFigures;
import io.rialto.node.raft.election.Succession;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.store.StoreFigures;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a node's health and progress. Any thread. */
public final class RaftMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(RaftMonitor.class);

  private final DivisionSource division;
  private final MachineHost host;
  private final CatchUp catchUp;
  private final RaftSafety safety;
  private final Problems problems;
  private volatile Consumer<Boolean> readinessListener = ready -> {};
  private volatile boolean started;
  private volatile boolean closing;

  RaftMonitor(
      DivisionSource division,
      MachineHost host,
      CatchUp catchUp,
      RaftSafety safety,
      Problems problems) {
    this.division = division;
    this.host = host;
    this.catchUp = catchUp;
    this.safety = safety;
    this.problems = problems;
  }

  void started() {
    started = true;
  }

  void closing() {
    closing = true;
  }

  boolean isClosing() {
    return closing;
  }

  void announceReadiness() {
    readinessListener.accept(ready());
  }

  /** What is wrong with this node although it runs. */
  public Problems problems() {
    return problems;
  }

  /** Whether the node can be counted on; {@link #health} says why not. */
  public boolean ready() {
    return health().ready() && safety.voteFloor().isEmpty();
  }

  /** What can be seen from outside of whether this node lives and takes part; any thread. */
  public Health health() {
    if (closing || !started) {
      return new Health(List.of(), List.of(closing ? "stopping" : "starting"));
    }
    try {
      Health health = EngineHealth.look(division.get().getInfo(), host);
      return health.ready() && !catchUp.isDone()
          ? health.andNotReady("has not caught up with the leader since its start")
          : health;
    } catch (IOException e) {
      return new Health(List.of("Ratis does not answer: " + e.getMessage()), List.of());
    }
  }

  /** The listener is told each second whether the node is {@link #ready}. */
  public void onReadiness(Consumer<Boolean> listener) {
    readinessListener = listener;
  }

  /** The hash chain's value after an entry, or null if it is not among this node's latest. */
  public byte[] hashAt(long index) {
    return host.applied().hashAt(index);
  }

  /** What snapshots and the restart cost this node; any thread. */
  public SnapshotFigures snapshotFigures() {
    return host.snapshotFigures();
  }

  /** What this node has applied since its process started; any thread. */
  public ApplyFigures applyFigures() {
    return host.applyFigures();
  }

  /** Where its log and, if it leads, its followers stand; null before the start. Any thread. */
  public LogFigures logFigures() {
    try {
      return started ? LogFigures.of(division.get(), host.snapshotIndex()) : null;
    } catch (IOException | IllegalStateException e) {
      LOG.debug("stopping: this node has no log", e);
      return null;
    }
  }

  /**
   * Of the entry that was applied last, the engine's own too; 0 while it starts or stops. Any
   * thread.
   */
  public long appliedIndex() {
    LogFigures log = logFigures();
    return log == null ? 0 : log.appliedIndex();
  }

  /** What the database says of itself; null while none is open. Any thread. */
  public StoreFigures storeFigures() {
    return host.storeFigures();
  }

  /** How often this node was elected since its process started; any thread. */
  public long electionsWon() {
    return host.succession().wins();
  }

  /** How this node last became the leader; any thread. */
  public Succession succession() {
    return host.succession().latest();
  }

  /**
   * What the engine says about itself; any thread.
   *
   * @throws NotOpenException if the node has not been started
   */
  public RaftStatus status() throws IOException {
    if (!started) {
      throw new NotOpenException();
    }
    DivisionInfo info = division.get().getInfo();
    return new RaftStatus(
        division.get().getGroup().getGroupId().getUuid().toString(),
        info.getCurrentRole().toString(),
        info.getLifeCycleState().toString(),
        division.get().getRaftLog().getStartIndex(),
        division.get().getRaftLog().getLastCommittedIndex(),
        host.snapshotIndex(),
        safety.tail(division.get()),
        safety.vote());
  }

  /**
   * Whether this node knows neither an entry nor a state. Its term and its vote do not count: it
   * can have them before anything was ever written. A floor counts, since it shows that something
   * was. Any thread.
   *
   * @throws IllegalStateException if the node is starting or stopping
   */
  public boolean isBlank() throws IOException {
    return division.get().getRaftLog().getLastEntryTermIndex() == null
        && !safety.votes().isRefilling()
        && host.snapshotIndex() == 0
        && host.standing().applied().index() == 0;
  }
}
