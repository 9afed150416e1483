package io.rialto.node.simulation;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.model.AuditReplay;
import io.rialto.node.model.SideBySide;
import io.rialto.node.raft.StateView;
import io.rialto.proto.calls.Order;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One run from one seed. */
final class Simulation {
  /** Few accounts are cached, so that they are read back all the time. */
  private static final MachineLimits LIMITS = new MachineLimits(100, 80, 1_000, 2, 0, 1_000);

  /** The same for every second node, which packs them instead: what is kept must not show. */
  private static final MachineLimits PACKING = new MachineLimits(100, 80, 1_000, 2, 1 << 20, 1_000);

  /** One seed in so many runs with the model beside it. */
  private static final int MODEL_INTERVAL = 10;

  /** Last digits of the seeds with logins. The model knows no users. */
  private static final List<Integer> AUTHENTICATED_SEEDS = List.of(2, 4, 6);

  /** The last digit of the seeds in which nothing fails, and calls have to wait. */
  private static final int WAITING_SEEDS = 9;

  private static final long CATCH_UP_MICROS = 30 * VirtualTime.SECONDS;

  /**
   * What became of a run that broke no promise.
   *
   * @param traceHash equal for two runs exactly if the same happened
   */
  record Outcome(long traceHash, long events, long logIndex, Coverage coverage) {}

  private final World world;
  private final RaftGroup group;
  private final Scenario scenario;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Set<String> audited = new HashSet<>();

  private Simulation(
      long seed, PlantedFault planted, Path directory, Consumer<String> traceReader) {
    Coverage coverage = new Coverage();
    VirtualTime time = new VirtualTime();
    boolean withModel = Math.floorMod(seed, MODEL_INTERVAL) == 0;
    if (withModel) {
      coverage.met(Happening.RUN_WITH_MODEL);
    }
    Examiner examiner = new Examiner(coverage, withModel ? new SideBySide(LIMITS) : null);
    Chance chance = new Chance(seed);
    boolean isWaiting = Math.floorMod(seed, MODEL_INTERVAL) == WAITING_SEEDS;
    world =
        new World(
            time,
            chance,
            new Trace(time, traceReader),
            coverage,
            examiner,
            !isWaiting && Math.floorMod(seed, 2) == 1,
            AUTHENTICATED_SEEDS.contains(Math.floorMod(seed, MODEL_INTERVAL)),
            new Weather(isWaiting),
            planted);
    boolean onDisk = directory != null;
    if (onDisk) {
      coverage.met(Happening.RUN_ON_ROCKSDB);
    }
    List<RaftMember> members = new ArrayList<>();
    group = new RaftGroup(world, members);
    makeNodes(members, directory);
    ClientNetwork network = new ClientNetwork(world, nodes);
    scenario =
        isWaiting
            ? new WaitingScenario(world, nodes, network, Math.floorDiv(seed, MODEL_INTERVAL))
            : new FaultScenario(world, group, nodes, network);
  }

  private void makeNodes(List<RaftMember> members, Path directory) {
    int count = world.chance().percent(15) ? 5 : 3;
    Map<String, String> endpoints = new LinkedHashMap<>();
    QuoteProxies quotes = new QuoteProxies(world);
    for (int place = 0; place < count; place++) {
      RaftMember member = new RaftMember(place, new NodeProcess(world));
      members.add(member);
      endpoints.put(member.id, ClientNetwork.endpointOf(member.id));
    }
    for (RaftMember member : members) {
      MachineLimits limits = nodes.size() % 2 == 0 ? LIMITS : PACKING;
      if (world.weather().isFaultless()) {
        // The narrow window of sequences would be one more thing to wait for.
        limits = MachineLimits.standard();
      }
      ReplicaState state = state(limits, directory == null ? null : directory.resolve(member.id));
      nodes.add(new SimulatedNode(world, group, member, state, quotes, nodes, endpoints));
    }
  }

  private ReplicaState state(MachineLimits limits, Path directory) {
    try {
      return directory == null
          ? new StateInMemory(limits, world.planted())
          : new StateOnDisk(limits, directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs it on rows in memory. */
  static Outcome run(long seed, PlantedFault planted, Consumer<String> traceReader) {
    return new Simulation(seed, planted, null, traceReader).run();
  }

  /** Runs it on real stores in the directory, which must be empty. */
  static Outcome runOnDisk(long seed, Path directory, Consumer<String> traceReader) {
    return new Simulation(seed, PlantedFault.NONE, directory, traceReader).run();
  }

  private Outcome run() {
    try {
      nodes.forEach(SimulatedNode::start);
      scenario.run();
      world.time().runUntil(this::isAllApplied, CATCH_UP_MICROS, () -> "a node stays behind");
      checkEnd();
      return new Outcome(
          world.trace().hash(),
          world.trace().count(),
          world.examiner().logIndex(),
          world.coverage());
    } catch (RuntimeException | AssertionError e) {
      throw new Violation(e.getMessage() + "\nthe latest events:\n" + world.trace().latest(), e);
    } finally {
      nodes.forEach(node -> node.state().close());
    }
  }

  private boolean isAllApplied() {
    return nodes.stream().allMatch(node -> node.appliedIndex() == world.examiner().logIndex());
  }

  private void checkEnd() {
    byte[] hash = nodes.get(0).state().machine().applied().hash();
    for (SimulatedNode node : nodes) {
      Examiner.check(
          java.util.Arrays.equals(hash, node.state().machine().applied().hash()),
          "%s ends with another hash",
          node.id());
    }
    world.examiner().checkModelAtEnd();
    checkAudit(nodes.get(0));
  }

  /** Cash is the sum of what the audit log says; and what only it shows has happened. */
  private void checkAudit(SimulatedNode node) {
    AuditReplay replay = new AuditReplay();
    try (StateView view = node.view()) {
      view.scan(
          Table.AUDIT,
          new byte[0],
          null,
          (key, block) -> {
            AuditBlocks.decode(AuditBlock.open(block.clone())).forEach(event -> see(event, replay));
            return true;
          });
      long[] money = new long[1];
      AccountReader.users(
          view,
          user -> {
            var summary = AccountReader.summary(view, user);
            money[0] += summary.cashCents() + summary.reservedCents();
            Examiner.check(
                replay.cashCents(user) == summary.cashCents(),
                "%s has %d cents, but %d by the audit log",
                user,
                summary.cashCents(),
                replay.cashCents(user));
            return true;
          });
      Examiner.check(
          replay.moneyCents() == money[0],
          "there are %d cents, but %d came in and went out",
          money[0],
          replay.moneyCents());
    }
  }

  private void see(AuditEvent event, AuditReplay replay) {
    replay.see(event);
    if (event instanceof AuditEvent.OrderChange change) {
      seeOrder(change.order());
    } else if (event instanceof AuditEvent.TransferMade made) {
      Examiner.check(audited.add(made.transfer().getClientId()), "%s is made twice", made);
    }
    if (event instanceof AuditEvent.SystemEvent system
        && system.command() != CommandKind.ADD
        && system.fundsCents() > 0) {
      boolean expired = system.command() == CommandKind.BUY || system.command() == CommandKind.SELL;
      world.met(expired ? Happening.ORDER_EXPIRED : Happening.TRIGGER_FIRED);
    }
  }

  private void seeOrder(Order order) {
    String ofOpen =
        order.getCancelRequestedMillis() == 0 ? " is placed" : " has its cancel requested";
    String step = order.getStatus().equals("open") ? ofOpen : " ends";
    Examiner.check(audited.add(order.getClientId() + step), "%s%s twice", order, step);
    if (order.getStatus().equals("filled")) {
      world.met(Happening.ORDER_FILLED);
    } else if (order.getStatus().equals("canceled")) {
      world.met(Happening.ORDER_CANCELED);
    }
  }
}
