package io.rialto.node.raft.safety;

import com.google.common.base.Stopwatch;
import io.rialto.node.process.ExitCode;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One history of a cluster of whole nodes: a few episodes, each a procedure of the manual, a loss
 * of data or an operator's mistake, within the {@link FaultBudget}. Passing faults overlap with
 * them, and an episode may begin before the previous one has ended.
 */
final class ClusterSearch {
  static final Duration ELECTION_TIMEOUT = Duration.ofMillis(200);
  private static final List<Integer> FOUNDERS = List.of(1, 1, 2, 3, 3, 3, 3, 5);
  private static final List<Integer> FOUNDERS_FOR_MOVES = List.of(1, 1, 3, 3, 3, 5);
  private static final int EPISODES = 4;

  /** More at once would only cost CPU time. Removals make room for further joins. */
  private static final int MEMBERS_MAX = 6;

  private static final int PROCEDURES_MAX = 3;

  private static final Duration EPISODE_WAIT = Duration.ofSeconds(15);
  private static final Duration STRAY_WAIT = Duration.ofSeconds(3);

  /** Longer than a repair waits for other nodes, and than a reservation for one lasts. */
  static final Duration RECOVERY_WAIT = Duration.ofSeconds(100);

  /** For voters that all run Ratis, and have no faults any more. */
  private static final Duration ELECTION_WAIT = ELECTION_TIMEOUT.multipliedBy(150);

  /** The first histories also wait for the JVM to load and compile the code. */
  private static final Duration START_WAIT = Duration.ofMinutes(5);

  private static final List<String> ROTTING_FILES =
      List.of(
          "current/raft-meta",
          "current/raft-meta.conf",
          "current/log_\\d+-\\d+",
          "sm/\\d+_\\d+/.*\\.sst");

  private final WholeCluster cluster;
  private final Clients clients;
  private final Operator operator;
  private final FaultBudget budget;
  private final Schedule schedule;
  private final Trace trace;

  /** Calm histories get through long procedures, and stormy ones break more of their steps. */
  private final int faultsPerEpisodeMax;

  private boolean hasJustChanged;
  private boolean isDown;

  private ClusterSearch(WholeCluster cluster, Clients clients, Random random) {
    this.cluster = cluster;
    this.clients = clients;
    trace = cluster.testbed.trace;
    operator = new Operator(cluster, clients.admin);
    budget = operator.budget;
    schedule = new Schedule(cluster, operator, clients, new Random(random.nextLong()));
    faultsPerEpisodeMax = Testbed.any(List.of(1, 3, 8), random);
  }

  /** What a history does with the random numbers of one episode. */
  private interface Episodes {
    void run(ClusterSearch search, int number, Random random) throws IOException;
  }

  static void run(Testbed testbed, long seed) throws IOException {
    run(
        testbed,
        seed,
        FOUNDERS,
        (search, number, random) -> {
          // A disaster waits for a sound cluster, which ends all overlaps. So most seeds have none.
          if (seed % 5 >= 3 && random.nextBoolean()) {
            search.disaster(random);
          } else {
            search.episode(random);
          }
        });
  }

  /** Every other episode is a move. Needs storage format 10. */
  static void runWithMoves(Testbed testbed, long seed) throws IOException {
    run(
        testbed,
        seed,
        FOUNDERS_FOR_MOVES,
        (search, number, random) -> {
          if (number % 2 != seed % 2) {
            search.episode(random);
          } else if (seed % 5 == 0 && random.nextInt(3) > 0) {
            search.renumber(random);
          } else {
            search.move(random);
          }
        });
  }

  private static void run(Testbed testbed, long seed, List<Integer> founders, Episodes episodes)
      throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    WholeCluster cluster =
        new WholeCluster(
            testbed,
            Testbed.any(founders, random),
            ELECTION_TIMEOUT,
            Testbed.any(List.of(1024, 4096), random),
            Testbed.any(List.of(0, 20_000), random));
    try (Clients clients = new Clients(cluster, seed)) {
      ClusterSearch search = new ClusterSearch(cluster, clients, random);
      testbed.trace.require(
          search.schedule.runUntil(START_WAIT, () -> search.servesAfter(0)),
          () -> "the new cluster does not serve");
      // How many numbers an episode draws depends on timing, and must not affect the next one.
      long[] episodeSeeds = random.longs(EPISODES).toArray();
      for (int number = 0; number < EPISODES; number++) {
        episodes.run(search, number, new Random(episodeSeeds[number]));
      }
      search.finish();
    }
  }

  private void episode(Random random) {
    int voters = cluster.voters().size();
    List<Consumer<Random>> choices = new ArrayList<>();
    choices.addAll(Collections.nCopies(voters == 1 ? 12 : 4, this::changeMembers));
    choices.addAll(
        Collections.nCopies(
            voters >= 3 && operator.asleep.isEmpty() ? 7 : 0, this::sleepThroughChanges));
    choices.addAll(Collections.nCopies(voters == 1 ? 0 : hasJustChanged ? 14 : 4, this::loseData));
    choices.addAll(Collections.nCopies(hasJustChanged ? 6 : 3, this::makeAMistake));
    choices.addAll(Collections.nCopies(2, this::storm));
    hasJustChanged = false;
    schedule.addFaults(random.nextInt(faultsPerEpisodeMax + 1), random);
    boolean overlaps = random.nextInt(5) == 0;
    Testbed.any(choices, random).accept(random);
    if (overlaps) {
      schedule.runUntil(Duration.ofMillis(random.nextInt(1500)), () -> false);
    } else {
      awaitProcedures();
    }
  }

  private void disaster(Random random) throws IOException {
    int choice = random.nextInt(4);
    if (choice == 0) {
      if (settleWith(random.nextInt(1, 4))) {
        new Restore(cluster, operator, clients).run();
        schedule.addFaults(random.nextInt(faultsPerEpisodeMax + 1), random);
        trace.require(awaitService(), () -> "the restored cluster does not serve");
      }
    } else if (choice == 1 && cluster.id.equals(TestNode.CLUSTER)) {
      // No other cluster has the id of a restored one.
      if (settleWith(2)) {
        new ForeignDirectory(cluster, operator, schedule, clients).run(random);
      }
    } else if (settleWith(random.nextInt(4) == 0 ? 3 : 4)) {
      LostLeader.run(cluster, operator, schedule, clients, random);
    }
  }

  private void renumber(Random random) {
    if (settleWith(2)) {
      new Renumbering(cluster, operator, schedule, faultsPerEpisodeMax).run(random);
    }
  }

  /** One of two voters cannot move while a leader serves, so a third joins first. */
  private void move(Random random) {
    if (settleWith(1) && (cluster.voters().size() != 2 || settleWith(3))) {
      new Move(cluster, operator, schedule, faultsPerEpisodeMax).run(random);
    }
  }

  /**
   * Ends faults and procedures, and grows the cluster. False in an outage that the manual allows.
   */
  private boolean settleWith(int votersMin) {
    schedule.endFaults();
    while (!isDown && awaitService()) {
      if (cluster.voters().size() >= votersMin) {
        return true;
      }
      operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    }
    if (!isDown) {
      requireExplainedWait();
      isDown = true;
    }
    return false;
  }

  /** They may need a sleeping node. */
  private void awaitProcedures() {
    long awake =
        cluster.voters().stream()
            .filter(node -> !operator.asleep.contains(node) && !budget.isDamaged(node))
            .count();
    boolean needsSleeper = !operator.asleep.isEmpty() && awake <= cluster.voters().size() / 2;
    if (!schedule.runUntil(
        needsSleeper ? STRAY_WAIT : EPISODE_WAIT, () -> operator.pending().isEmpty())) {
      operator.asleep.forEach(operator::wake);
    }
  }

  private void storm(Random random) {
    operator.asleep.forEach(operator::wake);
    schedule.addFaults(8, random);
    schedule.ambush.lay(Ambush.Moment.VOTE_REQUESTED, random);
  }

  private void sleepThroughChanges(Random random) {
    operator.putToSleep(Testbed.any(cluster.voters(), random));
    changeMembers(random);
    for (int more = random.nextInt(2); more > 0; more--) {
      awaitProcedures();
      changeMembers(random);
    }
  }

  /** An operator is most likely to remove or replace the node that is down. */
  private void changeMembers(Random random) {
    List<WholeNode> staying = operator.staying();
    if (staying.isEmpty() || operator.pending().size() >= PROCEDURES_MAX) {
      return;
    }
    hasJustChanged = true;
    if (random.nextInt(4) == 0) {
      schedule.ambush.lay(Ambush.Moment.CHANGE_APPENDED, random);
    }
    WholeNode node =
        staying.stream()
            .filter(operator.asleep::contains)
            .findFirst()
            .orElse(Testbed.any(staying, random));
    int choice = random.nextInt(10);
    if ((choice < 2 || staying.size() >= MEMBERS_MAX) && budget.canDoWithout(node)) {
      operator.remove(node);
    } else if (choice < (staying.size() == 1 ? 9 : 5)) {
      operator.join(
          address(random), choice == 2 ? WholeNode.Role.READ_REPLICA : WholeNode.Role.JOINED);
    } else {
      operator.replace(node, address(random));
    }
  }

  private Address address(Random random) {
    return random.nextBoolean() && !operator.vacated.isEmpty()
        ? operator.vacated.remove()
        : cluster.newAddress();
  }

  /** Prefers old nodes, which occur in the most configurations. */
  private void loseData(Random random) {
    List<WholeNode> nodes =
        cluster.members().stream()
            .filter(node -> budget.allowsDamage(node) && !operator.asleep.contains(node))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    WholeNode node = random.nextInt(3) > 0 ? nodes.get(0) : Testbed.any(nodes, random);
    for (Ambush.Moment moment :
        List.of(Ambush.Moment.EMPTY_NODE_FOUND, Ambush.Moment.CATCH_UP_BEGUN)) {
      if (random.nextInt(5) > 0) {
        schedule.ambush.lay(moment, random);
      }
    }
    int choice = random.nextInt(10);
    if (choice < 2 && node.role == WholeNode.Role.LISTED && operator.pending().isEmpty()) {
      runWithoutVolume(node, random);
      return;
    }
    operator.expectRepair(node);
    if (choice < 2 && (node.role != WholeNode.Role.LISTED || node.isRebuilding())) {
      node.damage("the loss of its log", node.disk::loseLog);
    } else if (choice < 4) {
      operator.rebuildByHand(node);
    } else if (choice < 5) {
      node.damage(Testbed.any(List.of(Host.Damage.values()), random));
    } else {
      if (choice < 9) {
        node.kill();
      }
      rot(node, random);
    }
  }

  /** The node rebuilds itself below its mount point. The volume returns during that, or later. */
  private void runWithoutVolume(WholeNode node, Random random) {
    operator.switchVolume(node);
    if (random.nextInt(4) == 0) {
      schedule.runUntil(Duration.ofMillis(random.nextInt(1500)), () -> false);
      operator.switchVolume(node);
    } else {
      awaitProcedures();
      schedule.strandWithLaggingVoters(node, () -> operator.switchVolume(node));
    }
  }

  private void rot(WholeNode node, Random random) {
    List<List<Path>> kinds =
        ROTTING_FILES.stream().map(kind -> node.disk.find("raft/[^/]+/" + kind)).toList();
    List<Path> kind = Testbed.any(kinds, random);
    List<Path> files = kind.isEmpty() ? kinds.get(0) : kind;
    if (!files.isEmpty()) {
      Path file = Testbed.any(files, random);
      trace.add(node + " suffers a flipped bit in " + node.group().relativize(file));
      node.disk.rot(file, random);
    }
  }

  /** Starts a process that must never count as a member, and stops it a little later. */
  private void makeAMistake(Random random) {
    List<WholeNode> nodes =
        operator.staying().stream().filter(node -> !budget.isDamaged(node)).toList();
    if (nodes.isEmpty()) {
      return;
    }
    WholeNode member =
        random.nextBoolean() ? nodes.get(nodes.size() - 1) : Testbed.any(nodes, random);
    int choice = random.nextInt(4);
    if (choice == 0 && budget.canDoWithout(member)) {
      trace.add("a second process gets the id of " + member);
      WholeNode twin = cluster.stray(member.name, cluster.newAddress(), WholeNode.Role.LISTED);
      twin.expectHalts(Set.of(ExitCode.IDENTITY), member.hasMoved());
      twin.start(List.of(cluster.commandLine(twin).get(0), "--bootstrap"));
      schedule.runUntil(STRAY_WAIT, () -> false);
      twin.raft().ifPresent(running -> trace.reach(RareState.SECOND_PROCESS_WITH_A_MEMBERS_ID));
      twin.stop();
    } else if (choice == 1) {
      trace.add("a newcomer gets the address of " + member);
      runInPlaceOf(member, cluster.stray(cluster.newName(), member.address, WholeNode.Role.JOINED));
    } else {
      trace.add(member + " is started without its volume");
      runInPlaceOf(member, cluster.stray(member.name, member.address, member.role));
    }
  }

  private void runInPlaceOf(WholeNode member, WholeNode stray) {
    operator.putToSleep(member);
    schedule.ambush.cancel();
    stray.expectHalts(Set.of(ExitCode.IDENTITY), true);
    schedule.strandWithOutdatedNodes(stray);
    stray.start(cluster.commandLine(stray));
    trace.awaitAtMost(STRAY_WAIT, () -> stray.hasHalted() || stray.isOpen());
    schedule.runUntil(
        STRAY_WAIT.multipliedBy(2), () -> stray.hasHalted() || stray.raft().isPresent());
    schedule.runUntil(STRAY_WAIT, stray::hasHalted);
    // With fewer voters, the others could give it no floor anyway.
    if (cluster.voters().size() >= 3
        && stray.role == WholeNode.Role.JOINED
        && stray.exitedWith(Set.of(ExitCode.IDENTITY))) {
      trace.reach(RareState.JOIN_AT_A_MEMBERS_ADDRESS);
    }
    stray.stop();
    operator.wake(member);
  }

  private void finish() throws IOException {
    schedule.endFaults();
    if (!awaitService()) {
      requireExplainedWait();
      trace.add("the cluster waits for disaster recovery");
      clients.checkWithoutCluster();
      return;
    }
    if (cluster.members().size() > cluster.voters().size()) {
      trace.reach(RareState.READ_REPLICA);
    }
    clients.check();
  }

  private boolean awaitService() {
    long before = clients.acknowledgedIndex();
    Stopwatch election = Stopwatch.createStarted();
    BooleanSupplier isStuck = () -> election.elapsed().compareTo(ELECTION_WAIT) > 0;
    return schedule.runUntil(
            RECOVERY_WAIT,
            () -> {
              if (cluster.leader().isPresent()
                  || cluster.voters().stream().anyMatch(voter -> voter.raft().isEmpty())) {
                election.reset().start();
              }
              return servesAfter(before) || isStuck.getAsBoolean();
            })
        && !isStuck.getAsBoolean();
  }

  /** All procedures have ended, every member is ready, and a later deposit is acknowledged. */
  private boolean servesAfter(long index) {
    return operator.pending().isEmpty()
        && cluster.members().stream().allMatch(WholeNode::isReady)
        && clients.acknowledgedIndex() > index;
  }

  /** The manual must allow the wait, and a status must explain it. */
  private void requireExplainedWait() {
    List<NodeStatus> statuses =
        cluster.members().stream().flatMap(node -> clients.status(node, 0).stream()).toList();
    String report =
        "the members "
            + cluster.members()
            + " do not recover. Unfinished: "
            + operator.pending()
            + cluster.nodes.stream()
                .map(
                    node ->
                        "\n  "
                            + node
                            + ": "
                            + clients
                                .status(node, 0)
                                .map(ClusterSearch::describe)
                                .orElse("no answer"))
                .collect(Collectors.joining());
    trace.require(
        cluster.leader().isEmpty()
            && budget.allowsOutage(statuses)
            && statuses.stream().anyMatch(status -> !status.getWaits().isEmpty()),
        () -> report);
    trace.check();
  }

  private static String describe(NodeStatus status) {
    return "%s, %s in term %d, leader '%s', applied %d, last entry %d, voters %s after %s, problems %s, waits '%s'"
        .formatted(
            status.getLifeCycle(),
            status.getRole(),
            status.getTerm(),
            status.getLeaderId(),
            status.getAppliedLogIndex(),
            status.getLogTail().getLogIndex(),
            status.getLogTail().getVotersList(),
            status.getLogTail().getOldVotersList(),
            status.getProblemsList().stream().map(problem -> problem.getDetail()).toList(),
            status.getWaits());
  }
}
