package io.rialto.node.raft;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.apply.AppliedWaiters;
import io.rialto.node.raft.apply.EntryDecoder;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A real trading machine without an engine: a log of one node, with rows in memory. A test can hold
 * entries back, lose them, and take the leadership away.
 */
public final class LocalMachine implements ReplicatedMachine, AutoCloseable {
  private final ExecutorService applyThread = Executors.newSingleThreadExecutor();
  private final Map<Table, NavigableMap<byte[], byte[]>> rows = new EnumMap<>(Table.class);
  private final Chassis machine;
  private final HostedMachine blueprint;
  private final List<Consumer<EntryResult>> appliedListeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<Leadership>> leadershipListeners = new CopyOnWriteArrayList<>();
  private final AppliedWaiters waiters = new AppliedWaiters();

  // Guarded by this.
  private final ArrayDeque<Submitted> held = new ArrayDeque<>();
  private final List<LogEntry> log = new ArrayList<>();
  private Leadership leadership;
  private boolean holding;
  private Consumer<LogEntry> beforeAppend = entry -> {};
  private volatile boolean away;
  private volatile boolean replaying;
  private volatile boolean logShowsOpen;
  private volatile Optional<HashDispute> dispute = Optional.empty();
  public volatile String whyForeign;
  public volatile Runnable beforeView = () -> {};
  private volatile boolean isReadReplica;
  private long index;

  private record Submitted(long term, LogEntry entry, CompletableFuture<EntryResult> result) {}

  /** What views show until the rows change; guarded by them. */
  private StateReader copied;

  public LocalMachine(String nodeId) {
    this(nodeId, new HostedTrading(MachineLimits.standard()));
  }

  public LocalMachine(String nodeId, HostedMachine blueprint) {
    this.blueprint = blueprint;
    for (Table table : Table.values()) {
      rows.put(table, new TreeMap<>(Arrays::compareUnsigned));
    }
    machine = new Chassis(readerOf(rows), blueprint);
    leadership = new Leadership(true, 1, nodeId);
  }

  @Override
  public HostedMachine blueprint() {
    return blueprint;
  }

  public CompletableFuture<EntryResult> submit(LogEntry entry) {
    return PresentTerm.submit(this, entry);
  }

  @Override
  public synchronized CompletableFuture<EntryResult> submit(LogEntry entry, long term) {
    beforeAppend.accept(entry);
    CompletableFuture<EntryResult> result = new CompletableFuture<>();
    if (!leadership.leading() || leadership.term() != term) {
      result.completeExceptionally(new NotReplicatedException("not the leader", false, null));
      return result;
    }
    Submitted submitted = new Submitted(leadership.term(), entry, result);
    if (holding) {
      held.add(submitted);
    } else {
      apply(submitted);
    }
    return result;
  }

  /** The step runs on the submitting thread, after the entry is built. */
  public synchronized void beforeEachAppend(Consumer<LogEntry> step) {
    beforeAppend = step;
  }

  /** Applies an entry whoever leads, as a follower does. */
  public synchronized CompletableFuture<EntryResult> follow(LogEntry entry) {
    Submitted submitted = new Submitted(leadership.term(), entry, new CompletableFuture<>());
    apply(submitted);
    return submitted.result;
  }

  private void apply(Submitted submitted) {
    log.add(submitted.entry);
    long at = ++index;
    applyThread.execute(
        () -> {
          EntryResult result;
          synchronized (rows) {
            result =
                machine.apply(
                    new EntryDecoder(blueprint).decode(at, submitted.term, submitted.entry), true);
            write(result.changes());
          }
          appliedListeners.forEach(listener -> listener.accept(result));
          submitted.result.complete(result);
          waiters.reached(at);
        });
  }

  private void write(Changes changes) {
    copied = null;
    changes.forEach(
        (table, key, value) -> {
          if (value == null) {
            rows.get(table).remove(key);
          } else {
            rows.get(table).put(key, value);
          }
        });
  }

  /** Whether its state cannot be had, as while a snapshot is installed. */
  public void setAway(boolean isAway) {
    away = isAway;
  }

  /** Whether it behaves as a new node that has not caught up. */
  public void setReplaying(boolean isReplaying) {
    replaying = isReplaying;
  }

  @Override
  public boolean hasCaughtUp() {
    return !replaying;
  }

  @Override
  public CompletableFuture<Boolean> logShowsOpen() {
    return CompletableFuture.completedFuture(logShowsOpen);
  }

  public void setLogShowsOpen(boolean showsOpen) {
    logShowsOpen = showsOpen;
  }

  public void setDispute(Optional<HashDispute> open) {
    dispute = open;
  }

  @Override
  public Optional<HashDispute> dispute() {
    return dispute;
  }

  public void becomeReadReplica() {
    isReadReplica = true;
  }

  @Override
  public boolean isReadReplica() {
    return isReadReplica;
  }

  @Override
  public Optional<String> whyForeign() {
    return Optional.ofNullable(whyForeign);
  }

  private void requireOpen() {
    if (away) {
      throw new NotOpenException();
    }
  }

  /** From now on entries are submitted, but neither applied nor lost. */
  public synchronized void hold() {
    holding = true;
  }

  /** Applies what is held, and what comes. */
  public synchronized void release() {
    holding = false;
    while (!held.isEmpty()) {
      apply(held.remove());
    }
  }

  /** Loses what is held. */
  public synchronized void lose(boolean mayStillApply) {
    while (!held.isEmpty()) {
      held.remove()
          .result
          .completeExceptionally(new NotReplicatedException("lost", mayStillApply, null));
    }
  }

  /** How many entries are held. */
  public synchronized int heldEntries() {
    return held.size();
  }

  /** Every entry that was applied, or is about to be. */
  public synchronized List<LogEntry> log() {
    return List.copyOf(log);
  }

  /** Elects a node, in the next term; null: nobody. */
  public void elect(String leaderId, boolean isThisNode) {
    Leadership elected;
    synchronized (this) {
      elected = new Leadership(isThisNode, leadership.term() + 1, leaderId);
      leadership = elected;
    }
    leadershipListeners.forEach(listener -> listener.accept(elected));
  }

  @Override
  public synchronized Leadership leadership() {
    return leadership;
  }

  @Override
  public void onLeadershipChange(Consumer<Leadership> listener) {
    leadershipListeners.add(listener);
  }

  @Override
  public void onLeaderLost(Consumer<LeaderLoss> listener) {
    // There are no connections to lose.
  }

  @Override
  public void leaderLostBy(LeaderLoss loss) {
    throw new UnsupportedOperationException("nobody calls elections here");
  }

  @Override
  public void onApplied(Consumer<EntryResult> listener) {
    appliedListeners.add(listener);
  }

  @Override
  public StateView view() {
    beforeView.run();
    requireOpen();
    synchronized (rows) {
      if (copied == null) {
        Map<Table, NavigableMap<byte[], byte[]>> copy = new EnumMap<>(Table.class);
        rows.forEach((table, content) -> copy.put(table, new TreeMap<>(content)));
        copied = readerOf(copy);
      }
      return StateView.of(copied, () -> {});
    }
  }

  @Override
  public CompletableFuture<Void> whenApplied(long at) {
    return waiters.await(at);
  }

  @Override
  public synchronized long lastLogIndex() {
    return index + held.size();
  }

  @Override
  public void deleteArchived(long upToIndex) {
    synchronized (rows) {
      copied = null;
      StateReader kept = Segments.withoutArchived(readerOf(rows));
      rows.forEach(
          (table, all) ->
              all.keySet()
                  .removeIf(
                      key ->
                          kept.get(table, key) == null
                              && new RowDecoder(key, key.length - Long.BYTES).fixed8()
                                  <= upToIndex));
    }
  }

  @Override
  public <T> T withMachine(Function<Chassis, T> reader) {
    requireOpen();
    synchronized (rows) {
      return reader.apply(machine);
    }
  }

  private static StateReader readerOf(Map<Table, NavigableMap<byte[], byte[]>> rows) {
    return new StateReader() {
      @Override
      public byte[] get(Table table, byte[] key) {
        return rows.get(table).get(key);
      }

      @Override
      public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        NavigableMap<byte[], byte[]> range =
            to == null
                ? rows.get(table).tailMap(from, true)
                : rows.get(table).subMap(from, true, to, false);
        for (Map.Entry<byte[], byte[]> row : range.entrySet()) {
          if (!visitor.visit(row.getKey(), row.getValue())) {
            return;
          }
        }
      }
    };
  }

  @Override
  public void close() {
    applyThread.shutdownNow();
  }
}
