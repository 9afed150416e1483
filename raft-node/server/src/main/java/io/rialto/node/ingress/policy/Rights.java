package io.rialto.node.ingress.policy;

import io.rialto.node.access.Identity;
import io.rialto.node.ingress.call.Policy.Audience;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.WatchRequest;
import java.util.Objects;

/** Whether a caller belongs to a method's audience. Each answer is null for yes. Thread-safe. */
public final class Rights {
  private final ReplicatedMachine machine;

  public Rights(ReplicatedMachine machine) {
    this.machine = machine;
  }

  /** As far as that is known before the request is read. */
  Refusal toCall(Audience audience, Identity identity, String method) {
    return switch (audience) {
      case ANYONE -> null;
      case SIGN_UP -> toSignUp();
      case USER, OWNER -> identity.refusal();
      case VIEWER -> identity.mayReadAll();
      case OPERATOR -> onceCaughtUp(identity.mayOperate());
      case ADMINISTRATOR -> onceCaughtUp(identity.mayAdminister(method));
      case PUBLIC, NODE -> throw new IllegalArgumentException(audience + " has no identity");
    };
  }

  /** A state that is being replayed may still show a login that was revoked later. */
  private Refusal onceCaughtUp(Refusal refusal) {
    return refusal != null || machine.hasCaughtUp()
        ? refusal
        : Refusal.unavailable("this node has not replayed its log yet");
  }

  private Refusal toSignUp() {
    try (StateView view = machine.briefView()) {
      return AccessReader.state(view).allowsSignUp()
          ? null
          : Refusal.denied("only administrators make users here");
    } catch (NotOpenException installing) {
      return Refusal.unavailable(installing.getMessage());
    }
  }

  /**
   * For the accounts that a read names. A malformed name is left to the service, which says what is
   * wrong with it, and commands are left to {@link CommandGate}.
   */
  Refusal toRead(Identity identity, Object request) {
    if (request instanceof SummaryRequest summary) {
      return toReadAccount(identity, summary.getUser());
    }
    if (request instanceof DumpLogRequest dump) {
      String user = dump.getUser();
      return user.isEmpty() || isName(user) ? identity.mayDump(user) : null;
    }
    if (request instanceof WatchRequest watch) {
      return watch.getUsersCount() == 0
          ? identity.mayReadAll()
          : watch.getUsersList().stream()
              .map(user -> toReadAccount(identity, user))
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
    }
    return null;
  }

  private static Refusal toReadAccount(Identity identity, String user) {
    return isName(user) ? identity.mayRead(user) : null;
  }

  private static boolean isName(String user) {
    return CommandShape.checkUser(user).isEmpty();
  }
}
