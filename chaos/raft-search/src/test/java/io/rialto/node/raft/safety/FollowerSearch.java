package io.rialto.node.raft.safety;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Plays a random but legal Raft history to one real node. Leaders come and go with diverging logs,
 * and any request ever made can arrive again, late and beside others.
 */
final class FollowerSearch {
  private static final int STEPS = 150;
  private static final Duration REPLY_WAIT = Duration.ofMillis(15);

  private static final Duration ELECTION_WAIT = Duration.ofMillis(150);
  private static final Duration STALL_WAIT = Duration.ofSeconds(1);

  private final Random random;
  private final boolean hasElections;
  private final ScriptedPeers peers;
  private final TestNode node;
  private final List<ScriptedLeader> leaders = new ArrayList<>();
  private final List<Supplier<CompletableFuture<Boolean>>> sent = new ArrayList<>();
  private final List<CompletableFuture<Boolean>> inFlight = new ArrayList<>();
  private ScriptedLeader leader;
  private long term = 1;

  private FollowerSearch(ScriptedPeers peers, long seed) {
    this.peers = peers;
    hasElections = !electionTimeout(seed).equals(ScriptedPeers.NO_ELECTIONS);
    random = new Random(new SplittableRandom(seed).nextLong());
    node = peers.node;
    leader = peers.firstLeader();
    leaders.add(leader);
  }

  /** Every other seed has real timeouts, so that requests meet the node in a pre-vote. */
  private static Duration electionTimeout(long seed) {
    return seed % 2 == 0 ? ScriptedPeers.NO_ELECTIONS : Duration.ofMillis(25);
  }

  static void run(Testbed testbed, long seed) throws IOException {
    try (ScriptedPeers peers = new ScriptedPeers(testbed, electionTimeout(seed))) {
      new FollowerSearch(peers, seed).run();
    }
  }

  private void run() {
    replicate();
    for (int step = 0; step < STEPS; step++) {
      step();
      if (random.nextInt(3) > 0) {
        peers.trace.awaitAtMost(REPLY_WAIT, this::isIdle);
      }
      restartIfDown(new Random(random.nextLong()));
      peers.trace.check();
    }
    node.disk.disarm();
    settle();
    restartIfDown(random);
    elect();
    peers.bringUpToDate(leader);
  }

  private void step() {
    int choice = random.nextInt(100);
    if (choice < 30) {
      replicate();
    } else if (choice < 43) {
      int age = random.nextBoolean() ? 0 : random.nextInt(Math.min(sent.size(), 12));
      inFlight.add(sent.get(sent.size() - 1 - age).get());
    } else if (choice < 50) {
      elect();
    } else if (choice < 60) {
      requestVote();
    } else if (choice < 65) {
      leader.configure(random.nextInt(3, 6));
    } else if (choice < 69) {
      commit();
    } else if (choice < 75) {
      if (random.nextBoolean()) {
        sendSnapshot();
      } else {
        replaceATail();
      }
    } else if (choice < 77) {
      node.raft().storage().takeSnapshot();
    } else if (choice < 85) {
      node.injectDiskFault(random);
    } else if (choice < 90) {
      interruptAWrite(random.nextBoolean());
    } else if (choice < 96) {
      settle();
    } else if (choice < 98) {
      node.stop();
    } else {
      node.damage(Testbed.any(List.of(Host.Damage.values()), random));
      peers.start();
      requestVote();
    }
  }

  private void send(Supplier<CompletableFuture<Boolean>> request) {
    sent.add(request);
    inFlight.add(request.get());
  }

  private void replicate() {
    int previous = leader.lastIndex();
    leader.writeUpTo(previous + random.nextInt(random.nextInt(6) == 0 ? 25 : 5));
    int first =
        random.nextInt(4) == 0
            ? previous + 1
            : Math.max(0, peers.firstMissing(leader) - random.nextInt(2));
    AppendEntriesRequestProto append =
        leader.append(first, Math.min(leader.lastIndex(), first - 1 + random.nextInt(30)));
    send(() -> peers.send(append));
  }

  /** The new leader has all committed entries, and any prefix of some earlier leader's others. */
  private void elect() {
    ScriptedLeader base = Testbed.any(leaders, random);
    int committed = leader.commitIndex;
    leader = base.successor(++term, random.nextInt(committed, base.lastIndex() + 1));
    leader.commitIndex = committed;
    leaders.add(leader);
  }

  /** A leader commits only entries of its own term, which rules out all earlier leaders' logs. */
  private void commit() {
    int index = random.nextInt(Math.max(0, leader.commitIndex), leader.lastIndex() + 1);
    leader.commitIndex = leader.at(index).getTerm() == leader.term ? index : leader.lastIndex();
    leaders.retainAll(List.of(leader));
  }

  /**
   * The candidates' logs end near the node's, where a vote is decided, and often race an append.
   */
  private void requestVote() {
    boolean races = random.nextBoolean();
    if (races) {
      replicate();
      settle();
      peers.trace.awaitAtMost(
          ELECTION_WAIT, () -> !hasElections || node.server().getInfo().isCandidate());
    }
    TermIndex last =
        leader.at(Math.max(0, peers.firstMissing(leader) - 1 - (races ? 0 : random.nextInt(3))));
    if (races) {
      replicate();
      peers.trace.awaitAtMost(REPLY_WAIT, () -> node.server().getInfo().isFollower());
    }
    long candidateTerm = term + 1;
    for (String candidate : List.of("n2", "n3")) {
      send(() -> peers.requestVote(candidate, candidateTerm, last));
    }
    elect();
  }

  private void sendSnapshot() {
    leader.writeUpTo(leader.lastIndex() + 1 + random.nextInt(4));
    commit();
    List<InstallSnapshotRequestProto> chunks =
        leader.snapshot(Math.max(0, leader.commitIndex - random.nextInt(3)));
    send(() -> peers.send(chunks));
  }

  /** A new leader's snapshot replaces flushed entries, whose indexes are then written again. */
  private void replaceATail() {
    leader.writeUpTo(leader.lastIndex() + 20);
    AppendEntriesRequestProto tail = leader.append(peers.firstMissing(leader), leader.lastIndex());
    send(() -> peers.send(tail));
    settle();
    restartIfDown(new Random(random.nextLong()));
    elect();
    sendSnapshot();
    interruptAWrite(false);
  }

  /** Stalls the write of a new snapshot or entry, so that a vote, an append or a kill meets it. */
  private void interruptAWrite(boolean isSnapshot) {
    settle();
    restartIfDown(new Random(random.nextLong()));
    TermIndex before = node.durable().last();
    int missing = peers.firstMissing(leader);
    boolean isKilled = random.nextInt(3) == 0;
    node.disk.disarm();
    node.disk.stall(
        isSnapshot ? (isKilled ? "(move|delete\\w*) log_" : "force \\d+_\\d+$") : "force log_");
    node.disk.spare(isSnapshot && !isKilled ? random.nextInt(2) : 0);
    if (isSnapshot) {
      leader.writeUpTo(leader.lastIndex() + 5).commitIndex = leader.lastIndex();
      sendSnapshot();
    } else {
      leader.writeUpTo(leader.lastIndex() + 2);
      sendEntry(missing);
    }
    Supplier<CompletableFuture<Boolean>> interrupted = sent.get(sent.size() - 1);
    peers.trace.awaitAtMost(
        STALL_WAIT, () -> node.disk.isStalled() || !node.isUp() || (!isSnapshot && isIdle()));
    boolean isStalled = node.disk.isStalled();
    if (isKilled) {
      node.kill();
      peers.start();
      send(interrupted);
      reachIf(isStalled, RareState.REQUEST_REPEATED_AFTER_KILL);
    } else if (isSnapshot) {
      long candidateTerm = term + 1;
      send(() -> peers.requestVote("n3", candidateTerm, before));
      elect();
      reachIf(isStalled, RareState.VOTE_DURING_SNAPSHOT_INSTALL);
    } else {
      sendEntry(missing + 1);
      reachIf(isStalled, RareState.APPEND_BEHIND_STALLED_WRITE);
    }
    peers.trace.awaitAtMost(ELECTION_WAIT, this::isIdle);
    settle();
  }

  private void sendEntry(int index) {
    AppendEntriesRequestProto append = leader.append(index, index);
    send(() -> peers.send(append));
  }

  private void reachIf(boolean isReached, RareState state) {
    if (isReached) {
      peers.trace.reach(state);
    }
  }

  private boolean isIdle() {
    inFlight.removeIf(CompletableFuture::isDone);
    return inFlight.isEmpty() || !node.isUp();
  }

  private void settle() {
    node.disk.resume();
    peers.trace.await("n1 has answered every request", this::isIdle);
    node.checkConfiguration();
  }

  /** Recovery can crash too. */
  private void restartIfDown(Random choices) {
    while (!node.isUp()) {
      peers.trace.awaitAtMost(REPLY_WAIT, node::hasHalted);
      node.crash(choices);
      if (choices.nextInt(5) == 0) {
        node.disk.freezeAfter(choices.nextInt(20));
      }
      peers.start();
      node.disk.disarm();
    }
  }
}
