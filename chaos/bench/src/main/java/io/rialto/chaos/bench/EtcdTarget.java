package io.rialto.chaos.bench;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.rialto.chaos.bench.plan.EtcdBatching;
import io.rialto.chaos.cluster.EtcdCluster;
import io.rialto.chaos.cluster.etcd.KVGrpc;
import io.rialto.chaos.cluster.etcd.PutRequest;
import io.rialto.chaos.cluster.etcd.RequestOp;
import io.rialto.chaos.cluster.etcd.TxnRequest;
import io.rialto.client.sdk.CommandResult;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sends puts to an etcd node, singly or in transactions. Like commands, they are prebuilt. */
final class EtcdTarget implements LoadTarget {

  /** About the size of a command in a log entry. */
  private static final ByteString VALUE = ByteString.copyFromUtf8("v".repeat(100));

  private final ManagedChannel channel;
  private final KVGrpc.KVStub calls;
  private final List<RequestOp> puts;
  private final EtcdBatching batching;

  private EtcdTarget(String endpoint, List<RequestOp> puts, EtcdBatching batching) {
    this.channel = EtcdCluster.connect(endpoint);
    this.calls = KVGrpc.newStub(channel);
    this.puts = puts;
    this.batching = batching;
  }

  /**
   * One for each client. They share a key for each user, or more keys if a transaction needs them:
   * etcd refuses one that repeats a key.
   */
  static List<LoadTarget> all(String endpoint, LoadPlan plan, EtcdBatching batching) {
    List<RequestOp> puts =
        IntStream.range(0, Math.max(plan.users(), batching.putsPerRequestMax()))
            .mapToObj(key -> ByteString.copyFromUtf8("user" + key))
            .map(key -> PutRequest.newBuilder().setKey(key).setValue(VALUE))
            .map(put -> RequestOp.newBuilder().setRequestPut(put).build())
            .toList();
    int clients = Math.min(plan.clients(), batching.requestsInFlight());
    return IntStream.range(0, clients)
        .map(client -> (batching.requestsInFlight() + client) / clients)
        .mapToObj(share -> new EtcdBatching(batching.putsPerRequestMax(), share))
        .<LoadTarget>map(share -> new EtcdTarget(endpoint, puts, share))
        .toList();
  }

  @Override
  public int requestsInFlightMax() {
    return batching.requestsInFlight();
  }

  @Override
  public int commandsPerRequestMax() {
    return batching.putsPerRequestMax();
  }

  @Override
  public void send(long first, int count, Consumer<CommandResult.Kind> ended) {
    KVGrpc.KVStub call =
        calls.withDeadlineAfter(BenchLimits.COMMAND_DEADLINE.toNanos(), TimeUnit.NANOSECONDS);
    if (count == 1) {
      call.put(put(first).getRequestPut(), new Answer<>(ended));
      return;
    }
    TxnRequest.Builder transaction = TxnRequest.newBuilder();
    for (long number = first; number < first + count; number++) {
      transaction.addSuccess(put(number));
    }
    call.txn(transaction.build(), new Answer<>(ended));
  }

  private RequestOp put(long number) {
    return puts.get((int) (number % puts.size()));
  }

  private record Answer<T>(Consumer<CommandResult.Kind> ended) implements StreamObserver<T> {
    @Override
    public void onNext(T reply) {}

    @Override
    public void onError(Throwable failure) {
      ended.accept(CommandResult.Kind.UNKNOWN);
    }

    @Override
    public void onCompleted() {
      ended.accept(CommandResult.Kind.DONE);
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
