package io.rialto.client.sdk;

import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A node that holds commands, batched or not, and queries until the test answers them. */
final class HoldingNode extends TradingGrpc.TradingImplBase implements InMemoryServer {
  final Deque<Consumer<Reply>> commands = new ArrayDeque<>();
  final Deque<Consumer<QueryReply>> queries = new ArrayDeque<>();
  final List<CallBatch> batches = new ArrayList<>();
  boolean takesBatches = true;
  boolean hasRoom;
  LongSupplier leaderStableMillis = () -> 0;
  private final String endpoint;

  HoldingNode(String endpoint) {
    this.endpoint = endpoint;
  }

  /** Answers the commands that it holds now. */
  void answerAll(Reply reply) {
    for (int left = commands.size(); left > 0; left--) {
      commands.remove().accept(reply);
    }
  }

  @Override
  public String endpoint() {
    return endpoint;
  }

  @Override
  public List<ServerServiceDefinition> services() {
    ServerServiceDefinition probes = new Probes().bindService();
    return takesBatches
        ? List.of(bindService(), probes, new Batches().bindService())
        : List.of(bindService(), probes);
  }

  @Override
  public void execute(ExecuteRequest request, StreamObserver<Reply> out) {
    commands.add(once(out));
  }

  @Override
  public void query(QueryRequest request, StreamObserver<QueryReply> out) {
    queries.add(once(out));
  }

  private static <R> Consumer<R> once(StreamObserver<R> out) {
    return reply -> {
      out.onNext(reply);
      out.onCompleted();
    };
  }

  private final class Probes extends ClusterGrpc.ClusterImplBase {
    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> out) {
      once(out)
          .accept(
              NodeStatus.newBuilder()
                  .setLeaderStableMillis(leaderStableMillis.getAsLong())
                  .build());
    }
  }

  private final class Batches extends BatchesGrpc.BatchesImplBase {
    @Override
    public void run(CallBatch batch, StreamObserver<BatchedResult> out) {
      batches.add(batch);
      AtomicInteger open = new AtomicInteger(batch.getCallsCount());
      for (int position = 0; position < batch.getCallsCount(); position++) {
        BatchedResult.Builder result = BatchedResult.newBuilder().setPosition(position);
        commands.add(
            reply -> {
              out.onNext(result.setReply(reply.toByteString()).setHasRoom(hasRoom).build());
              if (open.decrementAndGet() == 0) {
                out.onCompleted();
              }
            });
      }
    }
  }
}
