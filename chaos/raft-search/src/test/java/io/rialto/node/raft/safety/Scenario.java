package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** A directed test of one real node. The {@link Invariants} watch it as they watch a search. */
@Tag("P1")
abstract class Scenario {
  /** How long a reply that must wait is given to come too early. */
  static final Duration TOO_EARLY = Duration.ofMillis(150);

  ScriptedPeers peers;
  TestNode node;
  Trace trace;

  /** Leads term 1. Its log has the configuration at index 0, and ticks up to index 30. */
  ScriptedLeader leader;

  Duration electionTimeout() {
    return ScriptedPeers.NO_ELECTIONS;
  }

  @BeforeEach
  void start() throws IOException {
    peers = new ScriptedPeers(new Testbed(0, false), electionTimeout());
    node = peers.node;
    trace = peers.trace;
    leader = peers.firstLeader().writeUpTo(30);
  }

  @AfterEach
  void stop() {
    trace.lines().forEach(System.out::println);
    peers.close();
    peers.testbed.close();
  }

  void replicate(ScriptedLeader from, int first, int last) {
    assertThat(peers.succeeds(peers.send(from.append(first, last))))
        .as("entries %d to %d are accepted", first, last)
        .isTrue();
  }

  void install(ScriptedLeader from, int index) {
    assertThat(peers.succeeds(peers.send(from.snapshot(index))))
        .as("the snapshot is accepted")
        .isTrue();
    trace.await("the snapshot is in use", () -> node.raft().monitor().appliedIndex() >= index);
  }

  boolean votesFor(String candidate, long term, TermIndex last) {
    return peers.succeeds(peers.requestVote(candidate, term, last));
  }

  /** Returns the reply's future once the request has run into the stalled operation. */
  CompletableFuture<Boolean> stalledAt(
      String operation, Supplier<CompletableFuture<Boolean>> request) {
    node.disk.stall(operation);
    CompletableFuture<Boolean> reply = request.get();
    trace.await("the disk stalls at " + operation, node.disk::isStalled);
    return reply;
  }

  void assertWaitsForTheDisk(CompletableFuture<Boolean> reply) {
    assertThat(trace.awaitAtMost(TOO_EARLY, reply::isDone))
        .as("answered before the disk")
        .isFalse();
    node.disk.resume();
    assertThat(peers.succeeds(reply)).isTrue();
  }

  /**
   * Crashes the node after each further disk operation of a request, from the first that matches.
   *
   * @param prepare gets the current leader, and returns the request for the next one to make
   */
  void crashAtEveryStep(
      String firstOperation,
      Function<ScriptedLeader, Supplier<CompletableFuture<Boolean>>> prepare) {
    peers.bringUpToDate(leader);
    boolean hasCrashed = true;
    for (int step = 0; hasCrashed; step++) {
      ScriptedLeader deposed = leader;
      leader = deposed.successor(deposed.term + 1, deposed.lastIndex());
      CompletableFuture<Boolean> reply = stalledAt(firstOperation, prepare.apply(deposed));
      node.disk.freezeAfter(step);
      node.disk.resume();
      trace.await("n1 answers or crashes", () -> reply.isDone() || !node.isUp());
      hasCrashed = !node.isUp();
      node.cutPower(0.7, new Random(step));
      peers.start();
      peers.bringUpToDate(leader);
    }
  }

  int voters() {
    return node.server().getRaftConf().getCurrentPeers().size();
  }

  void assertReached(RareState state) {
    assertThat(trace.reached()).containsKey(state);
  }
}
