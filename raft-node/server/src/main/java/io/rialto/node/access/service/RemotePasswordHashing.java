package io.rialto.node.access.service;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Hashing;
import io.rialto.node.cluster.peers.NodeConnections;
import io.rialto.node.sequencer.Leaders;
import io.rialto.proto.cluster.PasswordHash;
import io.rialto.proto.cluster.PasswordRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Has other nodes hash passwords: log-ins are decided by the leader, which has enough to do. It is
 * always the same one for as long as that has time, so that the leader and a majority go on as
 * ever. What no other does in time is done here. Thread-safe.
 */
public final class RemotePasswordHashing implements Hashing {

  /** How long another node may take to hash a password; then it is done here. */
  private static final int HASH_ELSEWHERE_MILLIS_MAX = 2_000;

  private final Leaders leaders;
  private final NodeConnections connections;
  private final Hashing here;

  public RemotePasswordHashing(Leaders leaders, NodeConnections connections, Hashing here) {
    this.leaders = leaders;
    this.connections = connections;
    this.here = here;
  }

  @Override
  public CompletableFuture<byte[]> hash(String password, byte[] salt) {
    return hash(password, salt, leaders.others().iterator());
  }

  private CompletableFuture<byte[]> hash(String password, byte[] salt, Iterator<String> others) {
    return others.hasNext()
        ? ask(others.next(), password, salt)
            .exceptionallyCompose(failure -> hash(password, salt, others))
        : here.hash(password, salt);
  }

  private CompletableFuture<byte[]> ask(String other, String password, byte[] salt) {
    PasswordRequest request =
        PasswordRequest.newBuilder()
            .setPassword(password)
            .setSalt(ByteString.copyFrom(salt))
            .build();
    CompletableFuture<byte[]> asked = new CompletableFuture<>();
    PeersGrpc.newStub(connections.peer(other))
        .withDeadlineAfter(HASH_ELSEWHERE_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .hashPassword(request, new Asked(asked));
    return asked;
  }

  private record Asked(CompletableFuture<byte[]> hash) implements StreamObserver<PasswordHash> {
    @Override
    public void onNext(PasswordHash reply) {
      hash.complete(reply.getHash().toByteArray());
    }

    @Override
    public void onError(Throwable failure) {
      hash.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      hash.completeExceptionally(new IllegalStateException("the other node gave no hash"));
    }
  }
}
