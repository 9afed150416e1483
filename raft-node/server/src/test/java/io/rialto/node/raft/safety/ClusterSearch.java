package io.rialto.node.raft.safety;

import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.Floor;
import io.rialto.node.raft.membership.MemberChanges;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.util.JavaUtils;

/**
 * Overlaps network and disk faults with elections, leadership transfers, snapshots and membership
 * changes. Any number of nodes can crash, but only one at a time lacks data that it had fsynced.
 */
final class ClusterSearch {
  private static final int STEPS = 60;
  private static final int EVENTS_PER_STEP = 25;
  private static final Duration STEP_WAIT = Duration.ofMillis(120);

  private static final Duration ELECTION_WAIT = Duration.ofMillis(800);

  private final Random steps;
  private final TestCluster cluster;
  private final Trace trace;
  private final List<TestNode> nodes;
  private final Network network;
  private TestNode newcomer;
  private TestNode leaving;
  private TestNode damaged;
  private TestNode wiped;
  private CompletableFuture<Floor> barrier;

  ClusterSearch(TestCluster cluster, long seed) {
    this.cluster = cluster;
    steps = new Random(new SplittableRandom(seed).nextLong());
    trace = cluster.trace;
    nodes = cluster.testbed.nodes;
    network = cluster.testbed.network;
  }

  void run() {
    for (int step = 0; step < STEPS; step++) {
      // How many numbers a step draws depends on timing, and must not affect the next step.
      Random random = new Random(steps.nextLong());
      cluster.running().stream()
          .filter(node -> node.raft().machine().leadership().leading())
          .forEach(this::work);
      step(random, Testbed.any(nodes, random));
      int events = trace.size() + random.nextInt(EVENTS_PER_STEP);
      trace.awaitAtMost(STEP_WAIT, () -> trace.size() >= events);
      recover(random, 0.15);
      // Transfers and membership changes need a leader, which too many faults at once would
      // prevent.
      if (step % 5 == 0 && cluster.leader().isEmpty()) {
        recover(random, 0.8);
        trace.awaitAtMost(ELECTION_WAIT, () -> cluster.leader().isPresent());
      }
      trace.check();
    }
    trace.add("the faults end");
    network.setFaultRate(0);
    nodes.forEach(node -> node.disk.disarm());
    recover(steps, 1);
    // These cannot answer, so a torn log elsewhere would wait for the operator.
    Set<String> gone =
        Stream.of(wiped, leaving)
            .filter(Objects::nonNull)
            .map(node -> node.id)
            .collect(Collectors.toSet());
    cluster.running().forEach(node -> node.raft().storage().voteFloor().riskDataLossWithout(gone));
    if (wiped != null) {
      wiped.setFloor(cluster.commitBarrier());
      wiped.start();
    }
    cluster.checkDeposits();
  }

  private void work(TestNode leader) {
    cluster.deposit(leader);
    barrier = cluster.barrier(leader);
    if (newcomer != null && newcomer.isUp() && leaving == null) {
      cluster.admit(newcomer, leader);
    }
  }

  private void step(Random random, TestNode any) {
    TestNode node = random.nextInt(3) == 0 ? cluster.leader().orElse(any) : any;
    int choice = random.nextInt(100);
    if (!node.isUp()) {
      return;
    }
    if (choice < 10) {
      network.setFaultRate(Testbed.any(List.of(0.0, 0.01, 0.03, 0.08), random));
    } else if (choice < 20) {
      partition(node, random);
    } else if (choice < 34) {
      node.injectDiskFault(random);
    } else if (choice < 39) {
      node.stop();
    } else if (choice < 40) {
      nodes.stream().filter(TestNode::isUp).forEach(TestNode::stop);
    } else if (choice < 52) {
      cluster
          .leader()
          .map(TestNode::raft)
          .ifPresent(leader -> Testbed.async(() -> leader.leader().transferLeadership(any.id)));
    } else if (choice < 70) {
      node.raft().storage().takeSnapshot();
    } else if (choice < 77) {
      changeMembers(any);
    } else if (choice < 82) {
      damage(node, random);
    }
  }

  private void partition(TestNode node, Random random) {
    trace.add(node.id + " is partitioned");
    for (TestNode other : nodes) {
      if (random.nextInt(4) > 0) {
        network.cut(node.id, other.id);
      }
      if (random.nextInt(4) > 0) {
        network.cut(other.id, node.id);
      }
    }
  }

  /** Adds one node, and later removes one. A removed node halts, so it counts as the lost disk. */
  private void changeMembers(TestNode node) {
    if (newcomer == null) {
      newcomer = cluster.startNewcomer();
    } else if (leaving == null && damaged == null) {
      cluster
          .leader()
          .filter(
              leader ->
                  !leader.equals(node)
                      && leader.server().getRaftConf().getCurrentPeers().size() > 3)
          .ifPresent(leader -> remove(node, leader.raft().members()));
    }
  }

  private void remove(TestNode node, MemberChanges members) {
    trace.add(node.id + " is to be removed");
    leaving = node;
    // The second is for a node that misses the entry, and hears of it from the leader.
    node.expectHalt(ExitCode.REMOVED, ExitCode.ENGINE);
    Testbed.async(() -> members.checkRemoval(node.id, true).thenCompose(members::remove));
  }

  private void damage(TestNode node, Random random) {
    if (damaged != null || leaving != null || node.equals(newcomer)) {
      return;
    }
    damaged = node;
    if (random.nextInt(3) == 0) {
      node.wipe();
      wiped = node;
      barrier = new CompletableFuture<>();
    } else {
      node.damage(Testbed.any(List.of(TestNode.Damage.values()), random));
      cluster.testbed.invariants.release(node.id);
      node.start();
    }
  }

  private void recover(Random random, double probability) {
    if (random.nextDouble() < probability) {
      network.heal();
    }
    // As in Bootstrap, an empty node waits until the others have committed an entry without it.
    if (wiped != null && JavaUtils.isCompletedNormally(barrier)) {
      wiped.setFloor(barrier.join());
      wiped.start();
      wiped = null;
    }
    for (TestNode node : nodes) {
      if (!node.equals(wiped) && random.nextDouble() < probability) {
        node.disk.resume();
        if (!node.isUp()) {
          node.crash(random);
          node.start();
        }
      }
    }
  }
}
