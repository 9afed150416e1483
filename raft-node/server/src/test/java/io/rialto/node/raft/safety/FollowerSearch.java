package io.rialto.node.raft.safety;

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

  private final Random random;
  private final boolean hasElections;
  private final ScriptedPeers peers;
  private final TestNode node;
  private final List<ScriptedLeader> leaders = new ArrayList<>();
  private final List<Supplier<CompletableFuture<Boolean>>> sent = new ArrayList<>();
  private final List<CompletableFuture<Boolean>> inFlight = new ArrayList<>();
  private ScriptedLeader leader;
  private long term = 1;

  FollowerSearch(ScriptedPeers peers, long seed) {
    this.peers = peers;
    hasElections = !electionTimeout(seed).equals(ScriptedPeers.NO_ELECTIONS);
    random = new Random(new SplittableRandom(seed).nextLong());
    node = peers.node;
    leader = peers.firstLeader();
    leaders.add(leader);
  }

  /** Every other seed has real timeouts, so that requests meet the node in a pre-vote. */
  static Duration electionTimeout(long seed) {
    return seed % 2 == 0 ? ScriptedPeers.NO_ELECTIONS : Duration.ofMillis(25);
  }

  void run() {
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
      sendSnapshot();
    } else if (choice < 77) {
      node.raft().storage().takeSnapshot();
    } else if (choice < 85) {
      node.injectDiskFault(random);
    } else if (choice < 96) {
      settle();
    } else if (choice < 98) {
      node.stop();
    } else {
      node.damage(Testbed.any(List.of(TestNode.Damage.values()), random));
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
    leader.writeUpTo(previous + random.nextInt(5));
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
