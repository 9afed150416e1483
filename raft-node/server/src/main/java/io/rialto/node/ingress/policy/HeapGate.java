package io.rialto.node.ingress.policy;

import io.rialto.node.application.HeapShare;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Request;
import io.rialto.proto.trading.SessionCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses commands that would add to a {@link HeapShare} that is used up. It decides before the
 * log, so no replicated result depends on a heap's size. It sees only the applied state, so the
 * commands in flight can exceed a share. Thread-safe.
 */
public final class HeapGate {
  private static final Logger LOG = LoggerFactory.getLogger(HeapGate.class);
  private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * A command close to its session's lowest unanswered one always passes: it is how a client
   * acknowledges replies. The clients look for the words of the advice.
   */
  private static final HeapShare<SessionCommand> REPLIES =
      new HeapShare<>(
          "retained replies",
          IngressLimits.REPLIES_HEAP_PERCENT,
          Standing::replyIndexBytes,
          sent ->
              sent.getSequence() - sent.getLowestUnanswered() >= ChassisLimits.SESSION_REPLIES_SURE,
          "raise lowest_unanswered, or end sessions");

  private final ReplicatedMachine machine;
  private final List<HeapShare<Request>> shares;
  private final long heapBytes;
  private final NodeClock clock;

  // Guarded by this.
  private final Map<String, Long> warnedNanos = new HashMap<>();

  public HeapGate(
      ReplicatedMachine machine, List<HeapShare<Request>> shares, long heapBytes, NodeClock clock) {
    this.machine = machine;
    this.shares = shares;
    this.heapBytes = heapBytes;
    this.clock = clock;
  }

  /** Null if there is room. */
  Refusal refusal(SessionCommand sent, Request request) {
    Refusal refusal = refusal(REPLIES, sent);
    return refusal == null ? refusal(request) : refusal;
  }

  /** The same outside any session. */
  Refusal refusal(Request request) {
    for (HeapShare<Request> share : shares) {
      Refusal refusal = refusal(share, request);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private <C> Refusal refusal(HeapShare<C> share, C command) {
    try {
      if (share.bytes().applyAsLong(machine.standing()) * 100 < heapBytes * share.percent()
          || !share.isGrownBy().test(command)) {
        return null;
      }
    } catch (NotOpenException installing) {
      return Refusal.unavailable(installing.getMessage());
    }
    warn(share);
    return Refusal.overloaded(
        "the cluster has no room for more " + share.what() + "; " + share.advice());
  }

  private synchronized void warn(HeapShare<?> share) {
    long now = clock.nanos();
    Long before = warnedNanos.get(share.what());
    if (before == null || now - before >= WARNING_NANOS) {
      warnedNanos.put(share.what(), now);
      LOG.warn(
          "heap: {} fill their {} % of {} MB, and commands that add more are refused."
              + " A larger -Xmx on every node makes room",
          share.what(), share.percent(), heapBytes >> 20);
    }
  }
}
