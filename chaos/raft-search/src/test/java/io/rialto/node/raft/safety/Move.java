package io.rialto.node.raft.safety;

import io.rialto.node.process.ExitCode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * An episode: a member gets a new address, once or twice. It takes its directory along, or a stale
 * copy starts there while the old process lives on. See {@code MovedStart}.
 */
final class Move {
  private static final Duration START_WAIT = Duration.ofSeconds(15);

  private static final Set<ExitCode> LEFT_BEHIND = Set.of(ExitCode.IDENTITY);

  private final WholeCluster cluster;
  private final Operator operator;
  private final Schedule schedule;
  private final Network network;
  private final Trace trace;
  private final int faultsMax;

  Move(WholeCluster cluster, Operator operator, Schedule schedule, int faultsMax) {
    this.cluster = cluster;
    this.operator = operator;
    this.schedule = schedule;
    this.faultsMax = faultsMax;
    network = cluster.testbed.network;
    trace = cluster.testbed.trace;
  }

  /** Needs one voter or at least three, and no procedure in progress. */
  void run(Random random) {
    boolean movesTwice = random.nextInt(3) == 0;
    boolean restarts = random.nextBoolean();
    Random first = new Random(random.nextLong());
    Random second = new Random(random.nextLong());
    WholeNode member = chooseMember(random);
    // The other voters must commit the barrier without the sleeper.
    List<WholeNode> dispensable =
        cluster.members().stream()
            .filter(node -> !node.equals(member))
            .filter(node -> !isVoter(node) || cluster.voters().size() >= 5)
            .toList();
    if (!dispensable.isEmpty() && random.nextInt(4) > 0) {
      operator.putToSleep(Testbed.any(dispensable, random));
    }

    WholeNode moved = move(member, first);
    if (movesTwice && cluster.voters().size() != 2) {
      moved = move(moved, second);
      trace.reach(RareState.SECOND_MOVE);
    }
    if (restarts) {
      restartWithOldOptions(moved);
    }
  }

  private WholeNode chooseMember(Random random) {
    int choice = random.nextInt(6);
    if (choice == 0) {
      WholeNode replica = operator.join(cluster.newAddress(), WholeNode.Role.READ_REPLICA);
      schedule.require(
          replica + " does not join", () -> operator.pending().isEmpty() && replica.isReady());
      return replica;
    }
    WholeNode any = Testbed.any(cluster.members(), random);
    return choice < 3 ? cluster.leader().orElse(any) : any;
  }

  private static boolean isVoter(WholeNode node) {
    return node.role != WholeNode.Role.READ_REPLICA;
  }

  /** Returns the process that is the member afterwards. */
  private WholeNode move(WholeNode member, Random random) {
    boolean isSole = isVoter(member) && cluster.voters().size() == 1;
    Address left = member.address;
    WholeNode moved = member;
    if (isSole || random.nextInt(4) == 0) {
      operator.move(member);
      record(member, random);
      finish(member, random);
    } else {
      moved = moveWithCopy(member, random);
    }
    operator.vacated.add(left);
    if (isSole) {
      trace.reach(RareState.SOLE_VOTER_MOVED);
    } else if (!isVoter(member)) {
      trace.reach(RareState.READ_REPLICA_MOVED);
    }
    return moved;
  }

  private WholeNode moveWithCopy(WholeNode old, Random random) {
    boolean isAmbushed = random.nextInt(3) > 0 && isVoter(old);
    boolean livesOn = random.nextInt(4) > 0;
    boolean returnsEarly = random.nextInt(3) == 0;
    boolean isOverlapped = random.nextInt(4) == 0 && cluster.voters().size() == 3;
    Set<String> lagging = isAmbushed ? schedule.cutOffMinority(old) : new HashSet<>();
    WholeNode copy = cluster.copy(old);
    if (isOverlapped) {
      operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    }
    schedule.awaitDeposit(old);

    old.disk.disarm();
    old.expectHalts(LEFT_BEHIND, true);
    if (!livesOn) {
      old.stop();
    } else if (cluster.leaders().containsValue(old)) {
      trace.reach(RareState.LEADER_LEFT_BEHIND);
    }
    network.isolate(old.id);
    operator.move(old, copy);
    if (isAmbushed) {
      if (!copy.durable().holds(old.durable().last())) {
        trace.reach(RareState.STALE_COPY_WITH_LAGGING_VOTERS);
      }
      lagging.add(copy.id);
      schedule.strand(lagging, copy::isOpen);
      // No quorum could reach it, so none has recorded its move.
      trace.require(copy.raft().isEmpty(), () -> copy + " takes part before it has been moved");
    }

    record(copy, random);
    if (returnsEarly) {
      network.reconnect(old.id);
    }
    finish(copy, random);
    requireRefused(old, random);
    return copy;
  }

  private void record(WholeNode node, Random random) {
    schedule.addFaults(random.nextInt(faultsMax + 1), random);
    switch (random.nextInt(4)) {
      case 0 -> node.injectDiskFault(random);
      case 1 -> {
        WholeNode any = random.nextBoolean() ? node : Testbed.any(cluster.nodes, random);
        String step = Testbed.any(List.of("write", "force", "move"), random) + " addresses";
        trace.add(any + " will fail at " + step);
        any.disk.failOnce(step);
      }
      default -> {}
    }
    schedule.require("the move of " + node + " is not recorded", operator.moves::areRecorded);
  }

  private void finish(WholeNode node, Random random) {
    boolean isStranded = random.nextBoolean() && isVoter(node) && cluster.voters().size() > 1;
    if (random.nextInt(3) == 0) {
      cluster.leader().ifPresent(leader -> loseLeader(leader, node));
    }
    schedule.addFaults(random.nextInt(faultsMax + 1), random);
    if (isStranded) {
      strandBeforeCatchUp(node, random);
    }
    schedule.require(
        node + " does not finish its move", () -> operator.moves.unfinished().isEmpty());
    if (!operator.asleep.isEmpty()) {
      trace.reach(RareState.MOVE_SLEPT_THROUGH);
    }
  }

  private void loseLeader(WholeNode leader, WholeNode moving) {
    if (moving.raft().isEmpty()) {
      trace.reach(RareState.LEADER_LOST_DURING_MOVE);
    }
    leader.stop();
  }

  /** Just as it starts Ratis, the node is left with the sleepers and with one other node. */
  private void strandBeforeCatchUp(WholeNode node, Random random) {
    network.watch((id, request) -> id.equals(node.id) ? null : request);
    schedule.runUntil(START_WAIT, () -> node.raft().isPresent());
    Set<String> side = new HashSet<>(Set.of(node.id));
    side.add(Testbed.any(cluster.nodes, random).id);
    List<WholeNode> sleepers = List.copyOf(operator.asleep);
    sleepers.forEach(sleeper -> side.add(sleeper.id));
    sleepers.forEach(operator::wake);
    network.split(side);
    network.watch(schedule.ambush);
    schedule.strand(side, () -> sleepers.stream().allMatch(WholeNode::isOpen));
  }

  /** The old process must exit once it reaches the others, and again at each later start. */
  private void requireRefused(WholeNode old, Random random) {
    if (old.isUp()) {
      network.reconnect(old.id);
      schedule.require(old + " does not hear of the move", () -> !old.isUp());
    }
    if (old.exitedWith(LEFT_BEHIND)) {
      trace.reach(RareState.OLD_PROCESS_HEARS_OF_MOVE);
    }
    network.reconnect(old.id);
    old.crash(random);
    old.start(old.options().stream().filter(option -> !option.startsWith("--move-to")).toList());
    schedule.require(old + " runs on its old directory", () -> old.exitedWith(LEFT_BEHIND));
    old.stop();
  }

  private void restartWithOldOptions(WholeNode moved) {
    moved.stop();
    schedule.require(moved + " does not return with its old options", moved::isReady);
    trace.reach(RareState.MOVED_NODE_WITH_OLD_OPTIONS);
  }
}
