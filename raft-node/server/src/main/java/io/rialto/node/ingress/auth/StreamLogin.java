package io.rialto.node.ingress.auth;

import io.rialto.node.access.Identity;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import java.util.concurrent.TimeUnit;

/**
 * The login of a call that stays open. It is looked up again when users or logins have changed, and
 * now and then to see whether it has expired. Thread-safe.
 */
public final class StreamLogin {

  private static final long LOOK_NANOS =
      TimeUnit.MILLISECONDS.toNanos(IngressLimits.LOG_IN_LOOK_MILLIS);

  private final ReplicatedMachine machine;
  private final NodeClock clock;
  private final boolean isKey;
  private Identity identity;
  private long lookedNanos;

  /** Of the state that was looked at last; -1 while the next look is due in any case. */
  private long accessIndex = -1;

  public StreamLogin(ReplicatedMachine machine, Identity begun, NodeClock clock) {
    this.clock = clock;
    this.machine = machine;
    this.identity = begun;
    this.isKey = begun.key() != null;
  }

  /** Why the call must end, if it began with an API key that is no longer valid; else null. */
  public Refusal revocation() {
    return isKey ? identity().refusal() : null;
  }

  /** Who the caller is by now. */
  public synchronized Identity identity() {
    if (identity.token() == null && !machine.hasCaughtUp()) {
      return Identity.unknown(identity.isStranger());
    }
    long now = clock.nanos();
    try {
      long changed = machine.standing().accessIndex();
      if (changed != accessIndex || now - lookedNanos >= LOOK_NANOS) {
        try (StateView view = machine.briefView()) {
          identity = identity.in(view);
        }
        accessIndex = changed;
        lookedNanos = now;
      }
    } catch (NotOpenException installing) {
      // What goes into the log is refused by itself meanwhile.
      accessIndex = -1;
    }
    return identity;
  }
}
