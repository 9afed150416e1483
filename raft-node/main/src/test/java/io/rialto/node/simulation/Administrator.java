package io.rialto.node.simulation;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.sequencer.Caller;
import io.rialto.proto.log.Close;
import io.rialto.proto.log.LogOut;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.PutUser;
import java.util.List;
import java.util.function.Consumer;

/**
 * Creates the programs' users and enables authentication. While faults last it logs tokens out,
 * disables users and changes their roles; afterwards it restores them. It sits at whichever node
 * believes that it leads, and sees in the state whether an operation got through.
 */
final class Administrator {
  /** Administrators, because each program acts for all accounts. */
  private static final List<String> USERS =
      List.of("client1", "client2", "client3", "reader", "caller");

  private static final String ROOT = "root";

  private final World world;
  private final List<SimulatedNode> nodes;

  Administrator(World world, List<SimulatedNode> nodes) {
    this.world = world;
    this.nodes = nodes;
  }

  void actSoon() {
    world.time().after(world.chance().between(20, 700) * VirtualTime.MILLIS, this::act);
  }

  private void act() {
    for (SimulatedNode node : nodes) {
      if (node.process.isRunning()
          && node.leadership().leading()
          && node.withMachine(Chassis::clusterLife) != 0) {
        actAt(node);
      }
    }
    actSoon();
  }

  private void actAt(SimulatedNode node) {
    Chance chance = world.chance();
    boolean calm = world.weather().faultsOver();
    for (String name : USERS) {
      User user = user(node, name);
      boolean isCurbed = user != null && (user.isDisabled() || user.role() != Role.ADMINISTRATOR);
      if (user == null || (isCurbed && (calm || chance.percent(30)))) {
        put(node, name, Role.ADMINISTRATOR, false);
      }
    }
    if (user(node, ROOT) == null) {
      if (USERS.stream().allMatch(name -> user(node, name) != null)) {
        Close close = Close.newBuilder().setUser(ROOT).setPassword("hash").build();
        submit(node, "enables authentication", operation -> operation.setClose(close));
      }
    } else if (!calm && chance.percent(50)) {
      revoke(node, chance.of(USERS));
    }
  }

  private void revoke(SimulatedNode node, String name) {
    switch (world.chance().below(3)) {
      case 0 -> put(node, name, Role.ADMINISTRATOR, true);
      case 1 -> put(node, name, world.chance().of(List.of(Role.TRADER, Role.VIEWER)), false);
      default ->
          world.examiner().access().possibleLogouts().stream()
              .filter(logOut -> logOut.user().equals(name))
              .forEach(logOut -> logOut(node, logOut));
    }
  }

  private void logOut(SimulatedNode node, Operation.LogOut login) {
    LogOut logOut = LogOut.newBuilder().setUser(login.user()).setSecret(login.secret()).build();
    submit(node, "logs " + login.user() + " out", operation -> operation.setLogOut(logOut));
  }

  private void put(SimulatedNode node, String name, Role role, boolean isDisabled) {
    PutUser put =
        PutUser.newBuilder()
            .setUser(name)
            .setIsNew(user(node, name) == null)
            .setRole(role.number())
            .setIsDisabled(isDisabled)
            .build();
    String what = "makes " + name + " " + (isDisabled ? "disabled" : role.name());
    submit(node, what, operation -> operation.setPutUser(put));
  }

  private void submit(SimulatedNode node, String what, Consumer<LoggedOperation.Builder> order) {
    world.event(ROOT, what + " at " + node.id());
    User root = user(node, ROOT);
    node.ingress().order(root == null ? Caller.NOBODY : new Caller(ROOT, root.version()), order);
  }

  private static User user(SimulatedNode node, String name) {
    return node.read(view -> AccessReader.user(view, name));
  }
}
