package io.rialto.node.ingress.auth;

import io.rialto.node.ops.Limits;
import io.rialto.node.ops.NodeClock;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import java.util.concurrent.TimeUnit;

/**
 * The log-in of a call that stays open. The machine sees with each command whether the user has
 * changed; that a log-in has ended, by its time or by a log-out, is looked up here now and then.
 * One thread at a time.
 */
public final class StreamLogin {

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(Limits.LOG_IN_LOOK_MILLIS);

  private final ReplicatedMachine machine;
  private final Identity begun;
  private final Caller caller;
  private final NodeClock clock;
  private long lookedNanos;
  private Refusal refusal;

  public StreamLogin(ReplicatedMachine machine, Identity begun, NodeClock clock) {
    this.clock = clock;
    this.lookedNanos = clock.nanos();
    this.machine = machine;
    this.begun = begun;
    this.caller = begun.caller();
  }

  public Caller caller() {
    return caller;
  }

  /** Why nothing is done for the caller any more; null while the log-in counts. */
  public Refusal refusal() {
    long now = clock.nanos();
    if (begun.token() != null && now - lookedNanos >= LOOK_NANOS) {
      lookedNanos = now;
      try (StateView view = machine.view()) {
        refusal = begun.in(view).refusal();
      } catch (NotOpenException installing) {
        // What goes into the log is refused by itself meanwhile.
        return refusal;
      }
    }
    return refusal;
  }
}
