package io.rialto.node.cluster.peers;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.rialto.node.member.Member;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Asks members which storage format and jar they run. Each is asked now, because it may have been
 * stopped or rolled back since its last regular reading. Read replicas have none: those would pace
 * the leader by the replica, and count its clock.
 */
final class MemberReadings {
  private MemberReadings() {}

  /** By id, of those among these voters and the read replicas that answer. Never fails. */
  static CompletableFuture<Map<String, ClockReading>> ask(Peers peers, Collection<String> voters) {
    Map<String, ManagedChannel> members = new TreeMap<>();
    voters.forEach(voter -> members.put(voter, peers.connections().peer(voter)));
    for (Member replica : peers.machine().readReplicas()) {
      members.put(replica.id(), peers.connections().peerAt(replica.service().toString()));
    }
    Map<String, ClockReading> answers = new ConcurrentSkipListMap<>();
    return CompletableFuture.allOf(
            members.entrySet().stream()
                .map(member -> ask(member.getKey(), member.getValue(), answers))
                .toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers);
  }

  private static CompletableFuture<Void> ask(
      String id, ManagedChannel channel, Map<String, ClockReading> answers) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    channel.resetConnectBackoff();
    PeersGrpc.newStub(channel)
        .withWaitForReady()
        .withDeadlineAfter(PeerLimits.REPLICA_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .readClock(
            ClockRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(ClockReading reading) {
                answers.put(id, reading);
              }

              @Override
              public void onError(Throwable failure) {
                ended.complete(null);
              }

              @Override
              public void onCompleted() {
                ended.complete(null);
              }
            });
    return ended;
  }
}
