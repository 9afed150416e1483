package io.rialto.node.raft;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Member;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The replicated machine as the rest of a node sees it. Thread-safe unless said otherwise. */
public interface ReplicatedMachine {

  /**
   * Hands an entry to the log; the order of calls is the order in the log. Only the sequencer's
   * thread calls it, never a gRPC thread: it may block while the log takes it.
   *
   * <p>The future completes with the entry's result once a majority has synced it and this node has
   * applied it. It fails with {@link NotReplicatedException}, which says whether the entry may
   * still be applied. It completes on the apply thread: dependents do nothing there but hand over.
   *
   * @param term the only one in which the entry may be appended. In any later term, other leaders
   *     may have changed what it was built on, such as the members that an upgrade has checked.
   */
  CompletableFuture<EntryResult> submit(LogEntry entry, long term);

  /** Which machine it is. */
  HostedMachine blueprint();

  Leadership leadership();

  /** The listener is called with each change, in order, on a thread that must not be blocked. */
  void onLeadershipChange(Consumer<Leadership> listener);

  /**
   * The listener is told when this node has lost its leader's connections, to tell all other nodes;
   * it must not block.
   */
  void onLeaderLost(Consumer<LeaderLoss> listener);

  /** Another node has lost its leader's connections. */
  void leaderLostBy(LeaderLoss loss);

  /**
   * The listener sees each applied entry, on every node, in order, on the apply thread, which must
   * not be blocked.
   */
  void onApplied(Consumer<EntryResult> listener);

  /** A consistent view of the state after the newest applied entry; to be closed. Any thread. */
  StateView view();

  /**
   * The same for a few rows, on a thread that must not wait for a write to the store. The next
   * entry waits until this thread has closed it, so nothing that blocks may be done meanwhile.
   */
  default StateView briefView() {
    return view();
  }

  /** Completes (on the apply thread) when this node has applied the log index. */
  CompletableFuture<Void> whenApplied(long index);

  /** The index of the newest entry in this node's log, whether it is committed or not. */
  long lastLogIndex();

  /**
   * Whether this node has applied, since its start, all that a leader had committed when the node
   * first heard of it. Until then its state may be of any age. It stays true without a leader.
   */
  boolean hasCaughtUp();

  /**
   * Whether this node started with data, and no entry in its log that is yet to be applied enables
   * authentication. The log is read on another thread.
   */
  CompletableFuture<Boolean> logShowsOpen();

  /** Where the state machine stands. On a real node it never waits for a rule to return. */
  default Standing standing() {
    return withMachine(Chassis::standing);
  }

  /** As of the entries that this node has applied. Never blocks. */
  default Optional<HashDispute> dispute() {
    return Optional.empty();
  }

  /** What this node reports when a report is due: possibly more, or nothing. The apply thread. */
  default List<HashReport> reportsWith(HashReport due) {
    return List.of(due);
  }

  /** Empty unless the state machine is a jar. */
  default Optional<TakeoverGate> takeoverGate() {
    return Optional.empty();
  }

  /**
   * Deletes the rows of events that the state says are archived, up to the end of a segment,
   * outside the hash chain. Blocks; one thread at a time, beside applying.
   */
  void deleteArchived(long upToIndex);

  /** Runs between two entries, with the machine to itself; must be quick. */
  <T> T withMachine(Function<Chassis, T> reader);

  /** How fast this node is and whether it could lead, for its peers. Never blocks. */
  default Fitness fitness() {
    return Fitness.getDefaultInstance();
  }

  /** Another voter has reported its progress and fitness. Never blocks. */
  default void peerRead(String id, ClockReading reading) {}

  /** Whether this node replicates the log without ever voting. */
  default boolean isReadReplica() {
    return false;
  }

  /** Why this node's data may be another cluster's: it has no leader, and meets strangers. */
  default Optional<String> whyForeign() {
    return Optional.empty();
  }

  /** The cluster's read replicas, as of the applied configuration. */
  default List<Member> readReplicas() {
    return List.of();
  }
}
