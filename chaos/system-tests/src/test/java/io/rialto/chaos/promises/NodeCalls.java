package io.rialto.chaos.promises;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.TakeSnapshotRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls one node by the bare contract: nothing is sent twice by itself, and every reply is shown as
 * it came. Without an answer the calls throw {@link io.grpc.StatusRuntimeException}.
 */
public final class NodeCalls implements AutoCloseable {

  /** Longer than any wait of a node's own. */
  private static final int CALL_SECONDS_MAX = 30;

  private final ManagedChannel channel;

  NodeCalls(String endpoint) {
    channel = NettyChannelBuilder.forTarget(endpoint).usePlaintext().disableRetry().build();
  }

  OpenSessionReply openSession() {
    return blocking().openSession(OpenSessionRequest.getDefaultInstance());
  }

  ResultCode endSession(long session) {
    return blocking()
        .endSession(EndSessionRequest.newBuilder().setSession(session).build())
        .getCode();
  }

  public Reply execute(String requestId, Command command) {
    return blocking().execute(request(requestId, command));
  }

  /** The same, without waiting; the future fails without an answer. */
  CompletableFuture<Reply> executing(String requestId, Command command) {
    Answer<Reply> answer = new Answer<>();
    stub().execute(request(requestId, command), answer);
    return answer.future();
  }

  private static ExecuteRequest request(String requestId, Command command) {
    return ExecuteRequest.newBuilder().setRequestId(requestId).setCommand(command).build();
  }

  Reply resolve(long session, long sequence) {
    return blocking()
        .resolve(ResolveRequest.newBuilder().setSession(session).setSequence(sequence).build())
        .getReply();
  }

  SummaryReply read(String user, Consistency consistency, long minLogIndex) {
    return blocking().summary(request(user, consistency, minLogIndex));
  }

  /** The same, without waiting; the future fails without an answer. */
  CompletableFuture<SummaryReply> reading(String user, Consistency consistency, long minLogIndex) {
    Answer<SummaryReply> answer = new Answer<>();
    stub().summary(request(user, consistency, minLogIndex), answer);
    return answer.future();
  }

  private static SummaryRequest request(String user, Consistency consistency, long minLogIndex) {
    return SummaryRequest.newBuilder()
        .setUser(user)
        .setConsistency(consistency)
        .setMinLogIndex(minLogIndex)
        .build();
  }

  CommandCalls stream() {
    return new CommandCalls(TradingGrpc.newStub(channel));
  }

  /** Sends commands in one batch on a stream of their own; their replies, in the same order. */
  List<Reply> send(List<SessionCommand> commands) {
    try (CommandCalls stream = stream()) {
      List<CompletableFuture<Reply>> replies = stream.send(commands);
      return replies.stream()
          .map(reply -> reply.orTimeout(CALL_SECONDS_MAX, TimeUnit.SECONDS).join())
          .toList();
    }
  }

  public NodeStatus status() {
    return admin().status(StatusRequest.getDefaultInstance());
  }

  public void takeSnapshot() {
    admin().takeSnapshot(TakeSnapshotRequest.getDefaultInstance());
  }

  public ClusterGrpc.ClusterBlockingStub admin() {
    return service(ClusterGrpc::newBlockingStub);
  }

  /** A stub of any service, for one call. */
  public <S extends AbstractStub<S>> S service(Function<Channel, S> newStub) {
    // The node may be back long before the channel would look again.
    channel.resetConnectBackoff();
    return newStub.apply(channel).withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS);
  }

  private TradingGrpc.TradingBlockingStub blocking() {
    return service(TradingGrpc::newBlockingStub);
  }

  private TradingGrpc.TradingStub stub() {
    return TradingGrpc.newStub(channel).withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
