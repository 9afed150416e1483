package io.rialto.node.raft.membership;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.TakenId;
import io.rialto.node.raft.Configuration;
import io.rialto.node.raft.EngineOrders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes members in and lets them go, one at a time, on the leader. Thread-safe.
 *
 * <p>A newcomer is sent the state and the log, and becomes a listener, which no majority needs. It
 * gets a vote when it has applied the log, not when it has merely stored it: one that cannot, never
 * counts. Both steps are in the log, and the newcomer asks for each, so any leader goes on where
 * another has left off.
 *
 * <p>Admissions and upgrades exclude each other only on one leader. So each is bound to the term in
 * which it was checked: in between, another leader could have let an old release join, or raised
 * the storage format beyond the newcomer's.
 */
public final class MemberChanges {
  /** Committed entries that a listener may not have applied yet when it gets a vote. */
  private static final int LISTENER_LAG_ENTRIES_MAX = 500;

  /** A listener that has not asked the leader for a vote for so long is let go. */
  static final int LISTENER_SILENT_MILLIS_MAX = 20_000;

  private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

  private final RaftServer server;
  private final RaftGroupId group;
  private final EngineOrders orders;
  private final Membership membership;

  /** When the listener last asked this leader, or when there was none to do so. */
  private volatile long askedNanos = System.nanoTime();

  private final AtomicInteger admissions = new AtomicInteger();
  private final AtomicInteger upgrades = new AtomicInteger();

  public MemberChanges(
      RaftServer server, RaftGroupId group, EngineOrders orders, Membership membership) {
    this.server = server;
    this.group = group;
    this.orders = orders;
    this.membership = membership;
  }

  /**
   * Takes a newcomer one step further, if it is ready for that.
   *
   * @param appliedIndex up to which it has applied the log
   * @param trial comes before each step; if it fails, nothing changes
   * @return whether it has a vote now, else it listens; fails if this node does not lead, if
   *     another change is under way, or if the newcomer falls silent while it is sent the state
   */
  public CompletableFuture<Boolean> admit(
      Member newcomer, long appliedIndex, Supplier<CompletableFuture<Void>> trial) {
    return withoutUpgrades(term -> step(term, newcomer, appliedIndex, trial));
  }

  /** Whether the latest configuration is committed, and newer than this log index. */
  public boolean hasChangedSince(long logIndex) {
    try {
      RaftServer.Division engine = server.getDivision(group);
      long changed = engine.getRaftConf().getLogEntryIndex();
      return changed > logIndex && changed <= engine.getRaftLog().getLastCommittedIndex();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the admission of a voter or a read replica, unless an upgrade is in flight. */
  <T> CompletableFuture<T> withoutUpgrades(LongFunction<CompletableFuture<T>> admission) {
    return excluding(
        admissions,
        upgrades,
        "the cluster is being upgraded",
        () -> {
          try {
            DivisionInfo info = server.getDivision(group).getInfo();
            long term = info.getCurrentTerm();
            // Only then has it applied the upgrades of earlier terms.
            if (!info.isLeaderReady()) {
              throw new IOException("node " + membership.nodeId() + " does not lead");
            }
            return admission.apply(term);
          } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
          }
        });
  }

  /**
   * Runs an upgrade, unless a newcomer is being taken in: nobody has checked that one, and it could
   * get a vote as it halts.
   */
  public <T> CompletableFuture<T> withoutNewcomers(LongFunction<CompletableFuture<T>> upgrade) {
    return excluding(
        upgrades,
        admissions,
        "a node is being taken in",
        () -> {
          try {
            RaftServer.Division engine = server.getDivision(group);
            long term = engine.getInfo().getCurrentTerm();
            RaftConfiguration now = engine.getRaftConf();
            requireNoListener(now);
            requireMembersApplied(now);
            return upgrade.apply(term);
          } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
          }
        });
  }

  /** An admission ends at its commit, but an upgrade checks the applied configuration. */
  private void requireMembersApplied(RaftConfiguration now) throws IOException {
    List<RaftPeer> members = new ArrayList<>(now.getCurrentPeers());
    members.addAll(Configuration.readReplicas(now));
    for (RaftPeer member : members) {
      String id = member.getId().toString();
      if (!membership.has(id) && !membership.hasReadReplica(id)) {
        throw new IOException("one change at a time: " + id + " is being taken in");
      }
    }
  }

  /** Each kind counts itself before it looks at the other, so they never both go ahead. */
  private static <T> CompletableFuture<T> excluding(
      AtomicInteger own,
      AtomicInteger others,
      String otherwise,
      Supplier<CompletableFuture<T>> work) {
    own.incrementAndGet();
    CompletableFuture<Void> free =
        others.get() == 0
            ? CompletableFuture.completedFuture(null)
            : CompletableFuture.failedFuture(new IOException("one change at a time: " + otherwise));
    return free.thenCompose(alone -> work.get())
        .whenComplete((done, failure) -> own.decrementAndGet());
  }

  private CompletableFuture<Boolean> step(
      long term, Member newcomer, long appliedIndex, Supplier<CompletableFuture<Void>> trial) {
    try {
      RaftServer.Division engine = server.getDivision(group);
      RaftConfiguration now = engine.getRaftConf();
      requireOwnId(newcomer, now);
      RaftPeer peer = Configuration.peer(newcomer);
      if (now.getCurrentPeers().contains(peer)) {
        return CompletableFuture.completedFuture(true);
      }
      if (Configuration.readReplicas(now).contains(peer)) {
        throw new IOException(newcomer.id() + " is a read replica, which never gets a vote");
      }
      if (!listeners(now).contains(peer)) {
        requireNoListener(now);
        return trial
            .get()
            .thenCompose(passed -> letListen(term, newcomer, now))
            .thenApply(done -> false);
      }
      askedNanos = System.nanoTime();
      return hasCaughtUp(appliedIndex, engine)
          ? trial.get().thenCompose(passed -> promote(term, newcomer, now)).thenApply(done -> true)
          : CompletableFuture.completedFuture(false);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Ratis compares peers by id alone. */
  void requireOwnId(Member newcomer, RaftConfiguration now) throws IOException {
    boolean isAnothers =
        Configuration.member(now, newcomer.id())
            .filter(logged -> !logged.equals(newcomer))
            .filter(logged -> !membership.locate(logged).equals(newcomer))
            .isPresent();
    if (isAnothers && !membership.members().contains(newcomer)) {
      throw taken(newcomer);
    }
  }

  /**
   * Ratis keeps the first address of an id, even if that never gets into the log. So of two
   * newcomers with one id, only the first may reach it.
   */
  CompletableFuture<Void> claimId(Member newcomer) {
    return membership.claim(newcomer)
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(taken(newcomer));
  }

  private IOException taken(Member newcomer) {
    return new IOException(TakenId.knownTo(membership.nodeId(), newcomer.id()));
  }

  /**
   * Each leader begins with a configuration: who has applied the latest one follows this leader.
   */
  private static boolean hasCaughtUp(long appliedIndex, RaftServer.Division engine) {
    return appliedIndex >= engine.getRaftConf().getLogEntryIndex()
        && appliedIndex >= engine.getRaftLog().getLastCommittedIndex() - LISTENER_LAG_ENTRIES_MAX;
  }

  private CompletableFuture<Void> letListen(long term, Member newcomer, RaftConfiguration now) {
    List<RaftPeer> listeners = new ArrayList<>(List.of(Configuration.peer(newcomer)));
    listeners.addAll(Configuration.readReplicas(now));
    return claimId(newcomer)
        .thenCompose(own -> orders.changeInTerm(term, now, now.getCurrentPeers(), listeners))
        .thenRun(() -> LOG.info("{} is a learner now", newcomer.id()));
  }

  /**
   * In two changes. One alone would name the node as a former listener and as a new voter, and a
   * leader that is elected meanwhile fails to make two senders for it (engine 3.3.1): so does each
   * one after it, for good.
   */
  private CompletableFuture<Void> promote(long term, Member listener, RaftConfiguration now) {
    return dropListener(now).thenCompose(dropped -> letVote(term, listener));
  }

  private CompletableFuture<Void> dropListener(RaftConfiguration now) {
    return change(now, now.getCurrentPeers());
  }

  /** The second half of a promotion. */
  CompletableFuture<Void> letVote(long term, Member newcomer) {
    try {
      RaftConfiguration now = server.getDivision(group).getRaftConf();
      requireNoListener(now);
      List<RaftPeer> voters = new ArrayList<>(now.getCurrentPeers());
      voters.add(Configuration.peer(newcomer));
      return orders
          .changeInTerm(term, now, voters, Configuration.readReplicas(now))
          .thenRun(() -> LOG.info("{} is a member now", newcomer.id()));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Finds out whether the cluster can do without a member; changes nothing.
   *
   * @param isForced gives up the spare node, but never the majority
   * @return fails while a newcomer is being taken in
   */
  public CompletableFuture<Removal> checkRemoval(String id, boolean isForced) {
    try {
      RaftServer.Division engine = server.getDivision(group);
      requireNoListener(engine.getRaftConf());
      return new QuorumCheck(engine, id, isForced).verdict();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Lets another member go. Two removals that each keep the quorum may lose it together, so this
   * fails if the members have changed since the check.
   *
   * @return ends when the others do without it; also fails if the check has objected, if this node
   *     does not lead, or if another change is in flight
   */
  public CompletableFuture<Void> remove(Removal removal) {
    try {
      if (removal.objection().isPresent()) {
        throw new IOException(removal.objection().get());
      }
      requireNoListener(removal.checked());
      List<RaftPeer> left =
          removal.checked().getCurrentPeers().stream()
              .filter(peer -> !peer.getId().toString().equals(removal.leaving()))
              .toList();
      return change(removal.checked(), left);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Lets a listener go that asks for no vote any more: it would stand in the way of all changes.
   * Called regularly.
   */
  public void look(long nowNanos) throws IOException {
    RaftServer.Division engine = server.getDivision(group);
    RaftConfiguration now = engine.getRaftConf();
    if (!engine.getInfo().isLeader() || listeners(now).isEmpty()) {
      askedNanos = nowNanos;
    } else if (nowNanos - askedNanos > TimeUnit.MILLISECONDS.toNanos(LISTENER_SILENT_MILLIS_MAX)) {
      LOG.warn("removing unresponsive learner {}", listeners(now).get(0).getId());
      dropListener(now)
          .exceptionally(
              failure -> {
                LOG.debug("the learner could not be removed; the next check retries", failure);
                return null;
              });
    }
  }

  /** The read replicas stay as they are. */
  private CompletableFuture<Void> change(RaftConfiguration now, Collection<RaftPeer> voters) {
    return orders.change(now, voters, Configuration.readReplicas(now));
  }

  static void requireNoListener(RaftConfiguration now) throws IOException {
    if (!listeners(now).isEmpty()) {
      throw new IOException(
          "one change at a time: " + listeners(now).get(0).getId() + " is being taken in");
    }
  }

  private static List<RaftPeer> listeners(RaftConfiguration now) {
    return Configuration.learners(now);
  }
}
