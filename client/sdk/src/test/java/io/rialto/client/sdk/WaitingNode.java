package io.rialto.client.sdk;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ReplyBatch;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SessionReply;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A healthy node in memory that makes calls wait, on a virtual clock. */
final class WaitingNode implements InMemoryServer {

  /**
   * @param number counts the attempts of its call from 1
   * @param millis how long its client waits
   */
  record Attempt(int number, long millis, boolean isRead, boolean needsPrice) {}

  /**
   * What becomes of an attempt after so many milliseconds.
   *
   * @param refusal null if it is applied
   * @param breaks whether its connection breaks instead
   */
  record Verdict(long millis, Reply refusal, boolean breaks) {
    Verdict(long millis, Reply refusal) {
      this(millis, refusal, false);
    }
  }

  final VirtualClients clock = new VirtualClients(this);

  /** By command or read. */
  final Map<Object, Integer> attempts = new HashMap<>();

  /** The applied commands that needed a price. */
  final Set<Object> bought = new HashSet<>();

  Function<Attempt, Verdict> judge = attempt -> new Verdict(0, null);
  long leaderSinceMillis = -3_600_000;
  Reply lastRefusal;

  private final ScriptedLog log = new ScriptedLog();

  long nowMillis() {
    return clock.elapsed().toMillis();
  }

  @Override
  public String endpoint() {
    return "n1:1";
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return List.of(
        ServerServiceDefinition.builder(ClusterGrpc.SERVICE_NAME)
            .addMethod(ClusterGrpc.getStatusMethod(), onEach((call, asked) -> end(call, status())))
            .build(),
        ServerServiceDefinition.builder(TradingGrpc.SERVICE_NAME)
            .addMethod(
                TradingGrpc.getOpenSessionMethod(),
                onEach(
                    (call, asked) ->
                        end(
                            call,
                            OpenSessionReply.newBuilder().setSession(log.openSession()).build())))
            .addMethod(TradingGrpc.getStreamMethod(), onEach(this::takeBatch))
            .addMethod(
                TradingGrpc.getExecuteMethod(),
                onEach(
                    (call, asked) ->
                        serve(
                            call,
                            asked.getCommand(),
                            millisLeft(call),
                            Reply::getDefaultInstance,
                            reply -> end(call, reply))))
            .addMethod(
                TradingGrpc.getSummaryMethod(),
                onEach(
                    (call, asked) ->
                        serve(
                            call,
                            asked,
                            millisLeft(call),
                            Reply::getDefaultInstance,
                            reply -> end(call, asSummary(reply)))))
            .build());
  }

  private NodeStatus status() {
    long stableMillis = Math.max(0, nowMillis() - leaderSinceMillis);
    return NodeStatus.newBuilder().setLeaderStableMillis(stableMillis).build();
  }

  private void takeBatch(ServerCall<?, ReplyBatch> stream, CommandBatch batch) {
    long millis = batch.getTimeoutMillis() == 0 ? Long.MAX_VALUE : batch.getTimeoutMillis();
    for (SessionCommand command : batch.getCommandsList()) {
      SessionReply.Builder to =
          SessionReply.newBuilder()
              .setSession(command.getSession())
              .setSequence(command.getSequence());
      serve(
          stream,
          command.getCommand(),
          millis,
          () -> log.apply(command),
          reply ->
              stream.sendMessage(ReplyBatch.newBuilder().addReplies(to.setReply(reply)).build()));
    }
  }

  private void serve(
      ServerCall<?, ?> call,
      Object asked,
      long millis,
      Supplier<Reply> apply,
      Consumer<Reply> answer) {
    boolean needsPrice = asked instanceof Command command && needsPrice(command);
    int number = attempts.merge(asked, 1, Integer::sum);
    Verdict verdict =
        judge.apply(new Attempt(number, millis, !(asked instanceof Command), needsPrice));
    clock.schedule(
        verdict.millis(),
        () -> {
          if (call.isCancelled() || verdict.breaks()) {
            call.close(Status.UNAVAILABLE, new Metadata());
          } else if (verdict.refusal() != null) {
            lastRefusal = verdict.refusal();
            answer.accept(lastRefusal);
          } else {
            Reply reply = apply.get();
            if (needsPrice && reply.getCode() == ResultCode.OK) {
              bought.add(asked);
            }
            answer.accept(reply);
          }
        });
  }

  private static boolean needsPrice(Command command) {
    return command.getKind() == CommandKind.BUY
        || command.getCall().getType().equals(PlaceOrderRequest.getDescriptor().getFullName());
  }

  private static SummaryReply asSummary(Reply reply) {
    return SummaryReply.newBuilder()
        .setCode(reply.getCode())
        .setMessage(reply.getMessage())
        .setRetryAfterMillis(reply.getRetryAfterMillis())
        .build();
  }

  private static long millisLeft(ServerCall<?, ?> call) {
    return call.getAttributes().get(InMemoryNetwork.DEADLINE).timeRemaining(TimeUnit.MILLISECONDS);
  }

  private static <R> void end(ServerCall<?, R> call, R reply) {
    call.sendMessage(reply);
    call.close(Status.OK, new Metadata());
  }

  private static <Q, R> ServerCallHandler<Q, R> onEach(BiConsumer<ServerCall<Q, R>, Q> take) {
    return (call, headers) -> {
      call.sendHeaders(new Metadata());
      return new ServerCall.Listener<>() {
        @Override
        public void onMessage(Q request) {
          take.accept(call, request);
        }
      };
    };
  }
}
