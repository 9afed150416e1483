package io.rialto.node.raft.safety;

import io.rialto.node.directory.Floor;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.server.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** For scenarios: Raft layers that elect their own leaders, and deposits of a dollar at a time. */
final class TestCluster implements AutoCloseable {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(300);
  private static final String USER = "vera";

  final Testbed testbed;
  final Trace trace;
  private final List<Member> founders;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private int deposits;

  TestCluster(int size) throws IOException {
    testbed = new Testbed(0, true);
    trace = testbed.trace;
    founders =
        IntStream.rangeClosed(1, size).mapToObj(n -> InProcessCluster.member("n" + n)).toList();
    for (Member member : founders) {
      new TestNode(
              testbed,
              () -> new Membership(TestNode.CLUSTER, member.id(), founders),
              ELECTION_TIMEOUT)
          .start();
    }
    checkDeposits();
  }

  List<TestNode> running() {
    return testbed.nodes.stream().filter(TestNode::isUp).toList();
  }

  Optional<TestNode> leader() {
    return running().stream()
        .filter(node -> node.raft().machine().leadership().leading())
        .max(Comparator.comparingLong(node -> node.raft().machine().leadership().term()));
  }

  TestNode awaitLeader() {
    List<TestNode> found = new ArrayList<>();
    trace.await("a node leads", () -> leader().map(found::add).orElse(false));
    return found.get(0);
  }

  TestNode startNewcomer() {
    Member member = InProcessCluster.member("n" + (testbed.nodes.size() + 1));
    TestNode node =
        new TestNode(
            testbed,
            () -> Membership.ofNewcomer(TestNode.CLUSTER, member, founders),
            ELECTION_TIMEOUT);
    node.start();
    return node;
  }

  /** One step of a join, as the newcomer would ask for it. True once it has a vote. */
  CompletableFuture<Boolean> admit(TestNode newcomer, TestNode leader) {
    RaftNode raft = leader.raft();
    long applied = newcomer.raft().monitor().appliedIndex();
    return Testbed.async(
        () ->
            raft.members()
                .admit(newcomer.member, applied, () -> CompletableFuture.completedFuture(null)));
  }

  /** Each deposit goes to an account of its own, so that a lost one can be named. */
  CompletableFuture<EntryResult> deposit(TestNode node) {
    String user = USER + deposits++;
    RaftNode raft = node.raft();
    return Testbed.async(
            () -> PresentTerm.submit(raft.machine(), InProcessCluster.addition(raft, user, user)))
        .thenApply(
            result -> {
              acknowledged.add(user);
              trace.add(
                  node.id + " acknowledges the deposit of " + user + " at index " + result.index());
              return result;
            });
  }

  /** A deposit, as the floor of a node that is down meanwhile. */
  private CompletableFuture<Floor> barrier(TestNode node) {
    return deposit(node)
        .thenApply(
            result -> Floor.at(testbed.invariants.committedTerm(result.index()), result.index()));
  }

  Floor commitBarrier() {
    AtomicReference<Floor> floor = new AtomicReference<>();
    trace.await(
        "the cluster commits", () -> succeeds(node -> barrier(node).thenAccept(floor::set)));
    return floor.get();
  }

  /** Whether an operation of the current leader succeeds within a second. */
  boolean succeeds(Function<TestNode, CompletableFuture<?>> operation) {
    CompletableFuture<?> result = operation.apply(awaitLeader());
    return trace.awaitAtMost(Duration.ofSeconds(1), result::isDone)
        && !result.isCompletedExceptionally();
  }

  void commit() {
    trace.await("the cluster commits", () -> succeeds(this::deposit));
  }

  /** The cluster commits again, and every running voter has every acknowledged deposit once. */
  void checkDeposits() {
    commit();
    TestNode leader = awaitLeader();
    Set<String> users = Set.copyOf(acknowledged);
    long index =
        running().stream()
            .mapToLong(node -> node.raft().monitor().appliedIndex())
            .max()
            .orElseThrow();
    for (TestNode node : running()) {
      if (leader.server().getRaftConf().getCurrentPeers().contains(node.server().getPeer())
          && !node.mayHalt()) {
        // A real leader writes a clock tick every second, which also prompts it to resend.
        BooleanSupplier hasCaughtUp =
            () -> node.raft().monitor().appliedIndex() >= index && !node.hasIncompleteLog();
        trace.await(
            node.id + " catches up",
            () ->
                trace.awaitAtMost(Duration.ofSeconds(1), hasCaughtUp)
                    || (succeeds(this::deposit) && hasCaughtUp.getAsBoolean()));
        trace.await(node.id + " can be read", () -> checkBalances(node, users));
        node.checkConfiguration();
      }
    }
  }

  private boolean checkBalances(TestNode node, Set<String> users) {
    try (StateView view = node.raft().machine().view()) {
      for (String user : users) {
        var account = AccountReader.summary(view, user);
        trace.require(
            account != null && account.cashCents() == 100,
            () -> "4: after a deposit of 1.00, " + node.id + " has " + account + " for " + user);
      }
      return true;
    } catch (NotOpenException installing) {
      return false;
    }
  }

  @Override
  public void close() {
    testbed.close();
  }
}
