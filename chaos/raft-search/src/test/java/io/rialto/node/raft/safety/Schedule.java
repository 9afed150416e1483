package io.rialto.node.raft.safety;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets time pass in a cluster: clients work, passing faults come and go, and the operator tends the
 * nodes.
 */
final class Schedule {
  private static final Duration STEP = Duration.ofMillis(60);

  /** Long enough for each side of a partition to elect a leader and to commit. */
  private static final Duration PARTITION = ClusterSearch.ELECTION_TIMEOUT.multipliedBy(10);

  private static final Duration START_WAIT = Duration.ofSeconds(5);
  private static final Duration FAULTY_WAIT = Duration.ofSeconds(15);
  private static final double RECOVERY_PER_STEP = 0.15;

  final Ambush ambush;

  private final WholeCluster cluster;
  private final Operator operator;
  private final Clients clients;
  private final Network network;
  private final Trace trace;

  /** How many steps there are depends on timing, so they draw from a source of their own. */
  private final Random steps;

  private final Queue<Random> faults = new ArrayDeque<>();

  Schedule(WholeCluster cluster, Operator operator, Clients clients, Random steps) {
    this.cluster = cluster;
    this.operator = operator;
    this.clients = clients;
    this.steps = steps;
    network = cluster.testbed.network;
    trace = cluster.testbed.trace;
    ambush = new Ambush(cluster, operator.budget);
    network.watch(ambush);
  }

  /** They strike during the next steps. */
  void addFaults(int count, Random random) {
    random.longs(count).mapToObj(Random::new).forEach(faults::add);
  }

  /** Returns whether the condition came true within the limit. */
  boolean runUntil(Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (System.nanoTime() - deadline < 0) {
      if (!faults.isEmpty() && steps.nextInt(3) == 0) {
        inject(faults.remove());
      }
      step(RECOVERY_PER_STEP);
      ambush.takeStrike().ifPresent(this::exploit);
      if (steps.nextDouble() < RECOVERY_PER_STEP / 2) {
        ambush.healNetwork();
        network.setFaultRate(0);
      }
      if (faults.isEmpty() && condition.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  /** If the condition does not come true among the faults, they end, and then it must. */
  void require(String otherwise, BooleanSupplier condition) {
    if (!runUntil(FAULTY_WAIT, condition)) {
      endFaults();
      trace.require(runUntil(ClusterSearch.RECOVERY_WAIT, condition), () -> otherwise);
      trace.check();
    }
  }

  void endFaults() {
    trace.add("the faults end");
    faults.clear();
    ambush.cancel();
    ambush.healNetwork();
    network.setFaultRate(0);
    cluster.nodes.forEach(node -> node.disk.disarm());
    operator.asleep.forEach(operator::wake);
  }

  private void step(double recovery) {
    clients.work(steps);
    operator.tend(steps, recovery);
    LockSupport.parkNanos(STEP.toNanos());
    trace.check();
  }

  /** Keeps an ambush's partition for a while, with a crash or with the sleeping nodes back. */
  private void exploit(Ambush.Strike strike) {
    Optional<WholeNode> damaged =
        cluster.named(strike.receiver()).filter(operator.budget::isDamaged);
    if (damaged.isPresent()) {
      wake(List.copyOf(operator.asleep));
    } else if (steps.nextBoolean()) {
      cluster
          .named(steps.nextBoolean() ? strike.sender() : strike.receiver())
          .filter(Host::isUp)
          .ifPresent(Host::stop);
    }
    hold(PARTITION, () -> false);
    if (damaged
        .filter(node -> node.isUp() && node.knownVoters().equals(List.of(node.name)))
        .isPresent()) {
      trace.reach(RareState.PARTIAL_LOG_NAMES_ONE_VOTER);
    }
    ambush.healNetwork();
  }

  /** Wakes the nodes that have missed a change of members, and lets a stray reach only those. */
  void strandWithOutdatedNodes(WholeNode stray) {
    List<WholeNode> outdated =
        operator.asleep.stream()
            .filter(node -> cluster.isOutdated(node) && !node.address.equals(stray.address))
            .toList();
    if (!outdated.isEmpty()) {
      network.split(
          Stream.concat(outdated.stream(), Stream.of(stray))
              .map(node -> node.id)
              .collect(Collectors.toSet()));
      wake(outdated);
    }
  }

  /**
   * Lets a bare quorum with this node acknowledge a deposit. The node then suffers a fault, and
   * reaches only the voters that lack the deposit.
   */
  void strandWithLaggingVoters(WholeNode node, Runnable fault) {
    Set<String> side = cutOffMinority(node);
    awaitDeposit(node);
    fault.run();
    side.add(node.id);
    network.split(side);
    hold(START_WAIT, () -> node.raft().isPresent() || node.isRepairing());
    hold(PARTITION, node::isRepairing);
  }

  /** Leaves a bare quorum with this node and the leader. Returns the ids of the other voters. */
  Set<String> cutOffMinority(WholeNode node) {
    ambush.cancel();
    Set<String> side =
        cluster.voters().stream()
            .filter(voter -> !voter.equals(node) && !cluster.leaders().containsValue(voter))
            .limit((cluster.voters().size() - 1) / 2)
            .map(voter -> voter.id)
            .collect(Collectors.toCollection(HashSet::new));
    network.split(side);
    return side;
  }

  /** Waits for a while until a deposit is acknowledged that no log has yet. */
  void awaitDeposit(WholeNode node) {
    long end = cluster.leader().orElse(node).durable().last().getIndex();
    hold(START_WAIT, () -> clients.acknowledgedIndex() > end + 1);
  }

  /** Separates these nodes from the others, until each side has had time for an election. */
  void strand(Set<String> side, BooleanSupplier hasStarted) {
    ambush.cancel();
    network.split(side);
    hold(START_WAIT, hasStarted);
    hold(PARTITION, () -> false);
    ambush.healNetwork();
  }

  private void wake(List<WholeNode> nodes) {
    nodes.forEach(operator::wake);
    hold(START_WAIT, () -> nodes.stream().allMatch(node -> node.raft().isPresent()));
  }

  private void hold(Duration limit, BooleanSupplier condition) {
    trace.awaitAtMost(
        limit,
        () -> {
          step(1);
          return condition.getAsBoolean();
        });
  }

  private void inject(Random random) {
    int choice = random.nextInt(100);
    WholeNode any = Testbed.any(cluster.nodes, random);
    WholeNode node = random.nextInt(3) == 0 ? cluster.leader().orElse(any) : any;
    if (!node.isUp()) {
      return;
    }
    if (choice < 14) {
      network.setFaultRate(Testbed.any(List.of(0.02, 0.08, 0.2), random));
    } else if (choice < 28) {
      partition(node, random);
    } else if (choice < 48) {
      node.injectDiskFault(random);
    } else if (choice < 56) {
      node.stop();
    } else if (choice < 58) {
      cluster.nodes.stream().filter(Host::isUp).forEach(Host::stop);
    } else if (choice < 62) {
      node.terminate();
    } else if (choice < 78) {
      cluster
          .leader()
          .ifPresent(leader -> clients.admin.transferLeadership(leader.endpoint(), any.name));
    } else {
      clients.admin.takeSnapshot(node.endpoint());
    }
  }

  private void partition(WholeNode node, Random random) {
    trace.add(node + " is partitioned");
    for (WholeNode other : cluster.nodes) {
      if (random.nextInt(4) > 0) {
        network.cut(node.id, other.id);
      }
      if (random.nextInt(4) > 0) {
        network.cut(other.id, node.id);
      }
    }
  }
}
