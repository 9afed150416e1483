package io.rialto.node.cluster.peers;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.proto.cluster.BarrierReply;
import io.rialto.proto.cluster.BarrierRequest;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.trading.Leader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Gets a read replica the log index at which a read is linearizable. One call to the leader is in
 * flight at a time, and all reads that arrive meanwhile share the next: a read must never join a
 * call that was sent before it arrived. Thread-safe.
 */
public final class LeaderBarrier {
  private final Leaders leaders;
  private final NodeConnections connections;

  // Guarded by this.
  private CompletableFuture<BarrierReply> unsent;
  private boolean isInFlight;

  public LeaderBarrier(Leaders leaders, NodeConnections connections) {
    this.leaders = leaders;
    this.connections = connections;
  }

  /** Fails with {@link RefusedException} if no leader confirms. */
  public CompletableFuture<BarrierReply> next() {
    CompletableFuture<BarrierReply> shared;
    boolean isIdle;
    synchronized (this) {
      if (unsent == null) {
        unsent = new CompletableFuture<>();
      }
      shared = unsent;
      isIdle = !isInFlight;
      isInFlight = true;
    }
    if (isIdle) {
      sendUnsent();
    }
    return shared.copy();
  }

  private void sendUnsent() {
    CompletableFuture<BarrierReply> reply;
    synchronized (this) {
      reply = unsent;
      unsent = null;
      isInFlight = reply != null;
    }
    if (reply != null) {
      reply.whenComplete((index, failure) -> sendUnsent());
      // The call is shared, so it must outlive the reader whose thread happens to start it.
      Context.ROOT.run(() -> send(reply));
    }
  }

  private void send(CompletableFuture<BarrierReply> reply) {
    Optional<Leader> leader = leaders.elsewhere();
    if (leader.isEmpty()) {
      reply.completeExceptionally(refused("no leader is known"));
      return;
    }
    PeersGrpc.newStub(connections.peerAt(leader.get().getEndpoint()))
        .withDeadlineAfter(PeerLimits.REPLICA_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .barrier(
            BarrierRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(BarrierReply index) {
                reply.complete(index);
              }

              @Override
              public void onError(Throwable failure) {
                reply.completeExceptionally(
                    refused("the leader has not confirmed the read: " + failure.getMessage()));
              }

              @Override
              public void onCompleted() {}
            });
  }

  private static RefusedException refused(String why) {
    return new RefusedException(Refusal.unavailable(why));
  }
}
