package io.rialto.node.model;

import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Operation.AccessOrder;
import io.rialto.node.machine.chassis.Operation.ByUser;
import io.rialto.node.machine.chassis.Operation.Close;
import io.rialto.node.machine.chassis.Operation.LogIn;
import io.rialto.node.machine.chassis.Operation.LogInUsed;
import io.rialto.node.machine.chassis.Operation.LogInsRefused;
import io.rialto.node.machine.chassis.Operation.LogOut;
import io.rialto.node.machine.chassis.Operation.PutUser;
import io.rialto.node.machine.chassis.Operation.RecoverAccess;
import io.rialto.node.machine.chassis.Operation.SetAccess;
import io.rialto.node.machine.chassis.Operation.SetCode;
import io.rialto.node.machine.chassis.Operation.SetPassword;
import io.rialto.node.machine.chassis.Operation.SignUp;
import io.rialto.node.machine.chassis.Role;
import java.util.List;
import java.util.Random;

/**
 * Has users send what others would send without a log-in, and changes users meanwhile. Mostly the
 * administrator sends, with the version that counts; now and then somebody else, or with one that
 * counts no more.
 */
final class RandomUsers {

  private static final String ROOT = "root";
  private static final List<String> NAMES = List.of(ROOT, "alice", "bob", "Bob", "c", "a1ice");

  private final Random random;

  /** What follows from what was sent, for the versions. */
  private final NaiveUsers sent = new NaiveUsers(name -> false);

  private boolean hasBegun;

  RandomUsers(Random random) {
    this.random = random;
  }

  Operation by(Operation operation) {
    if (!hasBegun) {
      hasBegun = true;
      return order(new Close(ROOT, "hash"), null);
    }
    int dice = random.nextInt(100);
    if (dice < 12) {
      return order(anyOrder(), dice < 2 ? name() : ROOT);
    } else if (dice < 14) {
      return random.nextBoolean() ? new LogInUsed(name(), "secret") : new LogInsRefused(name(), 3);
    } else if (dice < 24) {
      return operation;
    }
    return by(dice < 44 ? name() : ROOT, operation);
  }

  private Operation order(AccessOrder order, String actor) {
    Operation logged = actor == null ? order : by(actor, order);
    NaiveUsers.User by = logged instanceof ByUser asked ? sent.acting(asked) : null;
    if (actor == null || by != null) {
      sent.order(order, by);
    }
    return logged;
  }

  private ByUser by(String user, Operation operation) {
    return new ByUser(user, version(user), operation);
  }

  private long version(String user) {
    NaiveUsers.User known = sent.user(user);
    long version = known == null ? 1 : known.version();
    return random.nextInt(20) == 0 ? Math.max(1, version - 1) : version;
  }

  private AccessOrder anyOrder() {
    String name = random.nextInt(3) == 0 ? ROOT : name();
    return switch (random.nextInt(12)) {
      case 0 -> new Close(random.nextInt(4) > 0 ? ROOT : name, "hash");
      case 1, 2 -> new SetAccess(random.nextInt(4) > 0, random.nextBoolean());
      case 3 -> new SetPassword(name, version(name), "hash");
      case 4 -> new SignUp(name, "hash");
      case 5 -> new SetCode(name, "code", 1_000);
      case 6 -> new LogIn(name, version(name), "secret", 1_000);
      case 7 -> new LogOut(name, "secret");
      case 8 -> new RecoverAccess(ROOT, "hash");
      default -> new PutUser(name, random.nextBoolean(), role(), perhaps(), perhaps());
    };
  }

  private String name() {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  private Role role() {
    int number = random.nextInt(6);
    return number == 0 || number > 4 ? null : Role.of(number);
  }

  private Boolean perhaps() {
    return random.nextInt(3) == 0 ? null : random.nextInt(4) == 0;
  }
}
