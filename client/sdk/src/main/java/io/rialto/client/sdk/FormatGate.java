package io.rialto.client.sdk;

import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.shape.OrderTerms;
import java.util.SortedMap;

/**
 * Holds a command with {@link OrderTerms} back until its session's cluster is known to understand
 * them. That stays known for the session, because no other cluster incarnation executes its
 * commands. Loop thread only.
 */
final class FormatGate {
  /** What is to become of a command. */
  enum Verdict {
    SEND,
    WAIT,
    REFUSE
  }

  private static final long PROBE_NANOS = 1_000 * Wires.NANOS_PER_MILLI;

  private final Wires wires;
  private final Runnable whenKnown;
  private SessionWindow confirmed;
  private boolean isProbing;

  /** Commands up to this one were submitted before the cluster said that it lacks the format. */
  private long refusedUpTo = -1;

  /** {@code whenKnown} runs after each probe, so that what waits is looked at again. */
  FormatGate(Wires wires, Runnable whenKnown) {
    this.wires = wires;
    this.whenKnown = whenKnown;
  }

  /** Decides about the first waiting command; {@code waiting} has all, by their order. */
  Verdict judge(PendingCommand command, SortedMap<Long, ?> waiting, SessionWindow session) {
    if (session == confirmed || !OrderTerms.areIn(command.command)) {
      return Verdict.SEND;
    }
    if (command.order <= refusedUpTo) {
      return Verdict.REFUSE;
    }
    if (!isProbing) {
      isProbing = true;
      long last = waiting.lastKey();
      long patienceNanos = Math.max(PROBE_NANOS, command.deadlineNanos - wires.now());
      FormatProbe.ask(
          wires,
          patienceNanos,
          ending -> {
            isProbing = false;
            if (ending.settled()) {
              learn(ending.reply(), last, session);
            }
            whenKnown.run();
          });
    }
    return Verdict.WAIT;
  }

  private void learn(NodeStatus status, long last, SessionWindow session) {
    if (!FormatProbe.takesTerms(status)) {
      refusedUpTo = last;
    } else if (session.life() == 0 || session.life() == status.getClusterLife()) {
      confirmed = session;
    } else {
      session.end();
    }
  }
}
