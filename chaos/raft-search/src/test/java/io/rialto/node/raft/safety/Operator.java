package io.rialto.node.raft.safety;

import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.process.ExitCode;
import io.rialto.proto.cluster.ScrubReply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the manual in docs/operating: restarts nodes, changes the members, and brings a damaged
 * node back. No method blocks. A procedure goes on with each call of {@link #tend}, so that faults
 * and other procedures overlap with it.
 */
final class Operator {
  private static final Set<ExitCode> REMOVED = Set.of(ExitCode.REMOVED, ExitCode.ENGINE);
  private static final Set<ExitCode> DAMAGED =
      Set.of(ExitCode.LOG_DAMAGED, ExitCode.STORE, ExitCode.SNAPSHOT);
  private static final String BOOTSTRAP = "--bootstrap";
  private static final Pattern OVERRIDE =
      Pattern.compile("(--risk-data-loss-without) (\\S+), which");
  private static final Duration SCRUB_DEADLINE = Duration.ofSeconds(10);

  final FaultBudget budget;

  /** Stopped, and not restarted for now. */
  final Set<WholeNode> asleep = new CopyOnWriteArraySet<>();

  /** Where removed nodes were. */
  final Queue<Address> vacated = new ArrayDeque<>();

  final MoveOrders moves;

  private final WholeCluster cluster;
  private final Trace trace;
  private final RialtoClient admin;
  private final Set<WholeNode> bootstrapping = new HashSet<>();
  private final Set<WholeNode> joining = new LinkedHashSet<>();
  private final Set<WholeNode> misconfigured = new HashSet<>();
  private final List<WholeNode> leaving = new ArrayList<>();
  private final Map<WholeNode, WholeNode> successors = new HashMap<>();
  private CompletableFuture<?> removal = CompletableFuture.completedFuture(null);
  private CompletableFuture<ScrubReply> scrub;

  /** It cannot be started: its host is gone, or it has {@code --join} and lost its directory. */
  private WholeNode lost;

  /** Starts the founders. */
  Operator(WholeCluster cluster, RialtoClient admin) {
    this.cluster = cluster;
    this.admin = admin;
    trace = cluster.testbed.trace;
    budget = new FaultBudget(cluster, leaving);
    moves = new MoveOrders(cluster);
    bootstrapping.addAll(cluster.nodes);
    cluster.nodes.forEach(this::start);
  }

  private void start(WholeNode node, String... more) {
    List<String> options = new ArrayList<>(cluster.commandLine(node));
    if (bootstrapping.contains(node)) {
      options.add(BOOTSTRAP);
    } else if (node.role == WholeNode.Role.LISTED) {
      // The manual asks for no change of --members, so the list may be outdated.
      options.set(0, node.options().get(0));
    }
    options.addAll(moves.optionsOf(node));
    options.addAll(List.of(more));
    node.start(options);
  }

  /** The node's next start is at a new address. */
  void move(WholeNode node) {
    node.stop();
    moves.begin(node);
  }

  /** The copy starts at a new address. From now on nobody looks after the old process. */
  void move(WholeNode old, WholeNode copy) {
    cluster.nodes.set(cluster.nodes.indexOf(old), copy);
    moves.begin(copy);
    copy.start(
        Stream.concat(
                old.options().stream().filter(Operator::isPermanent),
                moves.optionsOf(copy).stream())
            .toList());
  }

  private static boolean isPermanent(String option) {
    return option.matches("--(members|join|address|read-replica).*");
  }

  WholeNode join(Address address, WholeNode.Role role) {
    WholeNode node = cluster.add(address, role);
    trace.add(node + " is to join");
    joining.add(node);
    // A member may not have heard yet that the previous node at this address was removed.
    node.expectHalts(Set.of(ExitCode.IDENTITY), true);
    start(node);
    return node;
  }

  /** The members that are not being removed. */
  List<WholeNode> staying() {
    return cluster.members().stream().filter(node -> !leaving.contains(node)).toList();
  }

  void remove(WholeNode node) {
    trace.add(node + " is to be removed");
    node.expectHalts(REMOVED, true);
    leaving.add(node);
  }

  void replace(WholeNode node, Address address) {
    successors.put(node, join(address, roleAfter(node)));
    remove(node);
  }

  private static WholeNode.Role roleAfter(WholeNode node) {
    return node.role == WholeNode.Role.LISTED ? WholeNode.Role.JOINED : node.role;
  }

  void putToSleep(WholeNode node) {
    trace.add(node + " sleeps");
    asleep.add(node);
    node.stop();
  }

  void wake(WholeNode node) {
    if (asleep.remove(node) && !cluster.members().contains(node)) {
      trace.reach(RareState.REMOVED_NODE_RETURNS);
    }
  }

  /** Comes before the damage. */
  void expectRepair(WholeNode node) {
    budget.spendOn(node);
    node.expectHalts(DAMAGED, true);
    scrub = null;
  }

  /** "Rebuilding a node" in docs/operating/runbook.md. */
  void rebuildByHand(WholeNode node) {
    expectRepair(node);
    node.wipe();
    if (node.role == WholeNode.Role.LISTED) {
      bootstrapping.add(node);
    } else {
      lost = node;
    }
  }

  /** Starts a node that keeps {@code --bootstrap} without its volume, or with it again. */
  void switchVolume(WholeNode node) {
    node.switchVolume();
    expectRepair(node);
    bootstrapping.add(node);
  }

  /** The node never starts again. It is removed, and a newcomer takes its address. */
  void loseForGood(WholeNode node) {
    trace.add(node + " is lost for good");
    expectRepair(node);
    node.stop();
    lost = node;
  }

  /** Only {@code --join} is replaced. An outdated {@code --members} stays until its node exits. */
  void startRestored(List<WholeNode> voters) {
    cluster.nodes.stream().filter(node -> !voters.contains(node)).forEach(this::retire);
    for (WholeNode node : voters) {
      boolean hasJoined = node.role == WholeNode.Role.JOINED;
      node.role = WholeNode.Role.LISTED;
      List<String> options = hasJoined ? cluster.commandLine(node) : node.options();
      if (!options.containsAll(cluster.commandLine(node))) {
        misconfigured.add(node);
        node.expectHalts(Set.of(ExitCode.IDENTITY), true);
      }
      node.start(options);
    }
  }

  private void correctMembers(WholeNode node) {
    trace.require(
        node.raft().isEmpty(), () -> node + " runs on restored data with " + node.options());
    if (node.exitedWith(Set.of(ExitCode.IDENTITY))) {
      trace.reach(RareState.RESTORE_WITH_OUTDATED_MEMBERS);
      misconfigured.remove(node);
      node.expectHalts(Set.of(ExitCode.IDENTITY), false);
      node.kill();
      node.start(cluster.commandLine(node));
    }
  }

  /** What is not finished yet. */
  List<String> pending() {
    return Stream.of(
            joining.stream().map(node -> "the join of " + node),
            leaving.stream().map(node -> "the removal of " + node),
            moves.unfinished().stream().map(node -> "the move of " + node),
            bootstrapping.stream().map(node -> "the bootstrap of " + node),
            budget.damaged().stream().map(node -> "the repair of " + node))
        .flatMap(tasks -> tasks)
        .toList();
  }

  /**
   * Takes each procedure one step further.
   *
   * @param probability that a node which is down or stalled comes back now
   */
  void tend(Random random, double probability) {
    for (WholeNode member : cluster.members()) {
      if (joining.remove(member)) {
        member.expectHalts(Set.of(ExitCode.IDENTITY), false);
      }
    }
    bootstrapping.removeIf(WholeNode::isReady);
    List.copyOf(misconfigured).forEach(this::correctMembers);
    continueRemovals(random);
    moves.tend();
    budget.damaged().ifPresent(node -> continueRepair(node, random));
    for (WholeNode node : cluster.nodes) {
      if (!asleep.contains(node)
          && !node.equals(lost)
          && (node.wantsRestart() || random.nextDouble() < probability)) {
        node.disk.resume();
        supervise(node, random);
      }
    }
  }

  private void supervise(WholeNode node, Random random) {
    if (node.isUp()) {
      followStatus(node);
    } else if (node.exitedWith(
        cluster.members().contains(node) ? Set.of(ExitCode.REMOVED) : REMOVED)) {
      if (!leaving.contains(node)) {
        retire(node);
      }
    } else if (node.exitedWith(DAMAGED)) {
      rebuildByHand(node);
    } else {
      if (!node.exitedWith(Set.of(ExitCode.OK))) {
        node.crash(random);
      }
      start(node);
    }
  }

  private void followStatus(WholeNode node) {
    Matcher advice = OVERRIDE.matcher(node.waits().orElse(""));
    if (bootstrapping.contains(node)
        && node.raft().isEmpty()
        && !node.options().containsAll(cluster.commandLine(node))) {
      node.kill();
      start(node);
    } else if (advice.find()
        && !budget.isDamaged(node)
        && !node.options().contains(advice.group(2))
        && cluster.leader().isEmpty()
        && Stream.of(advice.group(2).split(",", -1)).allMatch(this::hasNoData)) {
      node.kill();
      start(node, advice.group(1), advice.group(2));
    }
  }

  private boolean hasNoData(String id) {
    return cluster
        .named(id)
        .map(
            node ->
                (budget.isDamaged(node) || moves.unfinished().contains(node))
                    && node.raft().isEmpty())
        .orElse(true);
  }

  private void continueRemovals(Random random) {
    for (WholeNode node : List.copyOf(leaving)) {
      if (!cluster.members().contains(node)) {
        trace.add(node + " has been removed");
        leaving.remove(node);
        if (budget.isDamaged(node)) {
          retire(node);
        }
      }
    }
    List<WholeNode> due =
        leaving.stream()
            .filter(
                node ->
                    !joining.contains(successors.get(node))
                        && (!successors.containsKey(node) || budget.canDoWithout(node)))
            .toList();
    Optional<WholeNode> leader = cluster.leader();
    if (removal.isDone() && !due.isEmpty() && leader.isPresent()) {
      removal = admin.removeMember(leader.get().endpoint(), Testbed.any(due, random).name, true);
    }
  }

  private void retire(WholeNode node) {
    trace.add(node + " is taken out of service");
    node.stop();
    cluster.nodes.remove(node);
    asleep.remove(node);
    bootstrapping.remove(node);
    if (budget.isDamaged(node)) {
      budget.refund();
    }
    if (node.equals(lost)) {
      lost = null;
      join(node.address, roleAfter(node));
    } else {
      vacated.add(node.address);
    }
  }

  private void continueRepair(WholeNode node, Random random) {
    boolean isOneOfTwo = cluster.voters().size() == 2 && cluster.voters().contains(node);
    if (node.equals(lost)) {
      if (isOneOfTwo) {
        lost = null;
        node.role = WholeNode.Role.LISTED;
        bootstrapping.add(node);
      } else if (!leaving.contains(node)) {
        remove(node);
      }
    } else if (isOneOfTwo && node.isRepairing() && random.nextInt(30) == 0) {
      // It would wait for a minute before it halts.
      rebuildByHand(node);
    } else if (scrub != null && scrub.isDone()) {
      ScrubReply found = scrub.exceptionally(failure -> null).join();
      scrub = null;
      if (found != null && found.getDamageCount() == 0 && node.isReady() && !node.isRebuilding()) {
        endRepair(node);
      } else if (found != null
          && found.getDamageCount() > 0
          && !found.getRepaired()
          && isOneOfTwo) {
        rebuildByHand(node);
      }
    } else if (scrub == null && node.isReady()) {
      // A scrub on request goes before the node's repair, so it needs a pause between two.
      scrub =
          admin
              .scrub(node.endpoint(), SCRUB_DEADLINE)
              .thenCompose(
                  found ->
                      found.getDamageCount() == 0 && !node.isRebuilding()
                          ? CompletableFuture.completedFuture(found)
                          : new CompletableFuture<ScrubReply>()
                              .completeOnTimeout(found, 2, TimeUnit.SECONDS));
    }
  }

  private void endRepair(WholeNode node) {
    trace.add(node + " is repaired");
    node.expectHalts(DAMAGED, false);
    budget.refund();
  }
}
