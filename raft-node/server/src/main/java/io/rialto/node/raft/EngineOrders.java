package io.rialto.node.raft;

import com.google.common.base.Throwables;
import io.rialto.node.process.Schedulers;
import io.rialto.ratis.TermBoundChange;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** What a node orders its own engine to do beside replicating entries. Thread-safe. */
public final class EngineOrders {
  private static final long SNAPSHOT_MILLIS_MAX = 60_000;
  private static final long HAND_OVER_MILLIS_MAX = 3_000;

  private final RaftServer server;
  private final RaftPeerId self;
  private final RaftGroupId group;
  // The engine remembers (client, call) pairs for a while: a new client id for each start.
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private final AtomicInteger transfers = new AtomicInteger();

  public EngineOrders(RaftServer server, RaftPeerId self, RaftGroupId group) {
    this.server = server;
    this.self = self;
    this.group = group;
  }

  /**
   * Takes a snapshot on the engine's apply thread.
   *
   * @return the newest snapshot's index, an older one's if nothing was applied since; fails if none
   *     came about
   */
  public CompletableFuture<Long> snapshot() {
    long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SNAPSHOT_MILLIS_MAX);
    return retryingEarlyTimeouts(this::requestSnapshot, deadlineNanos);
  }

  /**
   * Ratis never cancels the timer of a snapshot request, and that timer fails whichever request is
   * pending when it fires. So a timeout before the deadline is an earlier request's.
   */
  static CompletableFuture<Long> retryingEarlyTimeouts(
      Supplier<CompletableFuture<Long>> request, long deadlineNanos) {
    return request
        .get()
        .exceptionallyComposeAsync(
            failure ->
                Throwables.getRootCause(failure) instanceof TimeoutIOException
                        && System.nanoTime() - deadlineNanos < 0
                    ? retryingEarlyTimeouts(request, deadlineNanos)
                    : CompletableFuture.failedFuture(failure),
            Schedulers.threadPerTask("raft-snapshot-retry"));
  }

  private CompletableFuture<Long> requestSnapshot() {
    return server
        .snapshotManagementAsync(
            SnapshotManagementRequest.newCreate(
                clientId, self, group, callIds.incrementAndGet(), SNAPSHOT_MILLIS_MAX, 1))
        .thenApply(EngineOrders::successful)
        .thenApply(RaftClientReply::getLogIndex);
  }

  /**
   * Gives leadership up.
   *
   * @param to the member that is to have it; null for whichever the others elect
   * @return ends when this node no longer leads; fails if it never did, or still does
   */
  public CompletableFuture<Void> handOver(String to) {
    transfers.incrementAndGet();
    CompletableFuture<Void> transfer = requestTransfer(to);
    // A transfer that Ratis never ends must not count for ever.
    transfer
        .copy()
        .completeOnTimeout(null, HAND_OVER_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .whenComplete((ended, failure) -> transfers.decrementAndGet());
    return transfer;
  }

  /** Whether a {@link #handOver} is in flight and within its timeout. Ratis then takes no entry. */
  public boolean isHandingOver() {
    return transfers.get() > 0;
  }

  private CompletableFuture<Void> requestTransfer(String to) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            clientId,
            self,
            group,
            callIds.incrementAndGet(),
            to == null ? null : RaftPeerId.valueOf(to),
            HAND_OVER_MILLIS_MAX);
    try {
      return server
          .transferLeadershipAsync(request)
          .thenApply(EngineOrders::successful)
          .thenApply(reply -> null);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Changes who belongs to the cluster, if it is still as it was when that was decided.
   *
   * @return ends when the new configuration is committed; fails if another change is under way, or
   *     if a newcomer does not get on
   */
  public CompletableFuture<Void> change(
      RaftConfiguration now, Collection<RaftPeer> voters, List<RaftPeer> listeners) {
    return send(request(now, voters, listeners));
  }

  /** The same, but it also fails once the term has ended. */
  public CompletableFuture<Void> changeInTerm(
      long term, RaftConfiguration now, Collection<RaftPeer> voters, List<RaftPeer> listeners) {
    return send(new TermBoundChange(request(now, voters, listeners), term));
  }

  private SetConfigurationRequest request(
      RaftConfiguration now, Collection<RaftPeer> voters, List<RaftPeer> listeners) {
    return new SetConfigurationRequest(
        clientId,
        self,
        group,
        callIds.incrementAndGet(),
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(List.copyOf(now.getCurrentPeers()))
            .setListenersInCurrentConf(List.copyOf(now.getCurrentPeers(RaftPeerRole.LISTENER)))
            .setServersInNewConf(List.copyOf(voters))
            .setListenersInNewConf(listeners)
            .build());
  }

  private CompletableFuture<Void> send(SetConfigurationRequest request) {
    try {
      // The engine answers on the leader's own thread: who gave the next order there would wait for
      // itself, and the cluster with it.
      return server
          .setConfigurationAsync(request)
          .thenApplyAsync(EngineOrders::successful)
          .thenApply(reply -> null);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static RaftClientReply successful(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new CompletionException(reply.getException());
    }
    return reply;
  }
}
