package io.rialto.chaos.bench;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.AbstractStub;
import io.rialto.chaos.cluster.EtcdCluster;
import io.rialto.chaos.cluster.etcd.LeaseGrantRequest;
import io.rialto.chaos.cluster.etcd.LeaseGrpc;
import io.rialto.chaos.cluster.etcd.LockGrpc;
import io.rialto.chaos.cluster.etcd.LockRequest;
import io.rialto.chaos.cluster.etcd.LockResponse;
import io.rialto.chaos.cluster.etcd.UnlockRequest;

/** Uses etcd's lock service with one lease. Its token is the revision at which it got the lock. */
final class EtcdContender implements Contender {
  private static final ByteString LOCK = ByteString.copyFromUtf8("bench");

  private final ManagedChannel channel;
  private final LockGrpc.LockBlockingStub locks;
  private long lease;
  private ByteString key;

  EtcdContender(String endpoint) {
    channel = EtcdCluster.connect(endpoint);
    locks = LockGrpc.newBlockingStub(channel);
  }

  @Override
  public long acquire() {
    if (lease == 0) {
      LeaseGrantRequest grant =
          LeaseGrantRequest.newBuilder().setTTL(BenchLimits.LOCK_LEASE.toSeconds()).build();
      lease = bounded(LeaseGrpc.newBlockingStub(channel)).leaseGrant(grant).getID();
    }
    LockResponse held =
        bounded(locks).lock(LockRequest.newBuilder().setName(LOCK).setLease(lease).build());
    key = held.getKey();
    return held.getHeader().getRevision();
  }

  @Override
  public void release() {
    var unused = bounded(locks).unlock(UnlockRequest.newBuilder().setKey(key).build());
  }

  private static <S extends AbstractStub<S>> S bounded(S stub) {
    return stub.withDeadlineAfter(BenchLimits.COMMAND_DEADLINE);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
