package io.rialto.chaos.bench;

import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.rialto.chaos.cluster.EtcdCluster;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Clients that keep a query waiting at one node, each on its own connection. They poll as the SDK
 * does, but without its retries, which would make a refused client look like a waiting one.
 */
final class WaitingClients implements AutoCloseable {
  private final List<Client> clients = new ArrayList<>();
  private final AtomicReference<String> failure = new AtomicReference<>();

  WaitingClients(String endpoint, List<Message> queries) {
    for (Message query : queries) {
      Client client = new Client(EtcdCluster.connect(endpoint), query);
      clients.add(client);
      client.poll();
    }
  }

  /** Returns once the node has held a whole poll of each client, unless one has stopped waiting. */
  void requireWaiting() throws BenchException {
    clients.forEach(client -> client.firstPoll.join());
    if (failure.get() != null) {
      throw new BenchException("the run is void: a client stopped waiting: " + failure.get());
    }
  }

  @Override
  public void close() {
    clients.forEach(client -> client.channel.shutdownNow());
  }

  private final class Client implements StreamObserver<QueryReply> {
    final CompletableFuture<Void> firstPoll = new CompletableFuture<>();
    final ManagedChannel channel;
    final QueryRequest request;

    Client(ManagedChannel channel, Message query) {
      this.channel = channel;
      request =
          QueryRequest.newBuilder()
              .setCall(MachineCalls.of(query))
              .setConsistency(Consistency.STRICT)
              .setWaitMillis(Integer.MAX_VALUE)
              .build();
    }

    void poll() {
      TradingGrpc.newStub(channel)
          .withDeadlineAfter(BenchLimits.COMMAND_DEADLINE)
          .query(request, this);
    }

    @Override
    public void onNext(QueryReply reply) {
      if (reply.getTimedOut()) {
        poll();
      } else {
        failure.compareAndSet(null, reply.getCode() + " " + reply.getMessage());
      }
    }

    @Override
    public void onError(Throwable cause) {
      failure.compareAndSet(null, cause.toString());
      firstPoll.complete(null);
    }

    @Override
    public void onCompleted() {
      firstPoll.complete(null);
    }
  }
}
