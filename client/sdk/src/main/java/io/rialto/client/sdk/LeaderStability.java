package io.rialto.client.sdk;

import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether one node is still working on a call that has waited long. That the node answers is
 * not enough: it may have forwarded the call to a leader that has frozen since. So its leader must
 * be the one that it had when the call was sent. Loop thread only.
 */
final class LeaderStability {
  private final Wires wires;
  private final String endpoint;

  private boolean isAsking;
  private long nextQuestionNanos;

  /** The latest answer: since when the leader is the same, and until when that is believed. */
  private long stableSinceNanos;

  private long validUntilNanos;

  LeaderStability(Wires wires, String endpoint) {
    this.wires = wires;
    this.endpoint = endpoint;
    nextQuestionNanos = wires.now();
    validUntilNanos = nextQuestionNanos;
  }

  /**
   * Whether to give up on what was sent at that time. To be called regularly while it waits: in
   * time before the limit, this asks the node for its status.
   *
   * @param limitMillis for how long it may wait at a node that does not show a stable leader
   */
  boolean isOverdue(long sentNanos, long limitMillis) {
    long now = wires.now();
    long waitedMillis = (now - sentNanos) / Wires.NANOS_PER_MILLI;
    if (waitedMillis >= limitMillis - answerMillis()) {
      ask(now);
    }
    boolean isWorkedOn = validUntilNanos - now > 0 && sentNanos - stableSinceNanos >= 0;
    return waitedMillis >= (isWorkedOn ? wires.pace().attemptMax() : limitMillis);
  }

  /** What an answer may take, so that it comes before the previous one has expired. */
  private long answerMillis() {
    return wires.pace().attempt() - wires.pace().silence();
  }

  private void ask(long now) {
    if (isAsking || nextQuestionNanos - now > 0) {
      return;
    }
    isAsking = true;
    nextQuestionNanos = now + wires.pace().silence() * Wires.NANOS_PER_MILLI;
    UnaryCall.start(
        wires.channels().anonymousTo(endpoint),
        ClusterGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        wires.deadlineAfter(answerMillis()),
        answer -> wires.loop().guarded(() -> answered(answer.reply())).run());
  }

  private void answered(NodeStatus status) {
    isAsking = false;
    if (status != null) {
      long now = wires.now();
      long stableMillis = Math.min(status.getLeaderStableMillis(), Integer.MAX_VALUE);
      stableSinceNanos = now - TimeUnit.MILLISECONDS.toNanos(stableMillis);
      validUntilNanos = now + wires.pace().attempt() * Wires.NANOS_PER_MILLI;
    }
  }
}
