package io.rialto.node.ingress.batch;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.policy.PolicyInterceptor;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves batch.proto. It grants nothing: each call gets what it would get alone. */
public final class BatchService implements BindableService {

  private static final List<String> METHODS =
      Stream.of(
              TradingGrpc.getExecuteMethod(),
              TradingGrpc.getSummaryMethod(),
              TradingGrpc.getQueryMethod(),
              AccessGrpc.getWhoAmIMethod())
          .map(MethodDescriptor::getFullMethodName)
          .toList();

  private final Map<String, ServerMethodDefinition<?, ?>> handlers = new HashMap<>();
  private final PolicyInterceptor policy;
  private final CommandIntake intake;

  /** The services must be behind the policy already. */
  public BatchService(
      List<ServerServiceDefinition> guarded, PolicyInterceptor policy, CommandIntake intake) {
    this.policy = policy;
    this.intake = intake;
    for (ServerServiceDefinition service : guarded) {
      service
          .getMethods()
          .forEach(
              method -> handlers.put(method.getMethodDescriptor().getFullMethodName(), method));
    }
    handlers.keySet().retainAll(METHODS);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return ServerServiceDefinition.builder(BatchesGrpc.getServiceDescriptor())
        .addMethod(
            BatchesGrpc.getRunMethod(),
            (call, headers) -> {
              call.request(1);
              return new Batch(call);
            })
        .build();
  }

  private Optional<String> fault(CallBatch batch) {
    if (batch.getCallsCount() < 1 || batch.getCallsCount() > IngressLimits.BATCHED_CALLS_MAX) {
      return Optional.of("a batch must have 1 to " + IngressLimits.BATCHED_CALLS_MAX + " calls");
    }
    return batch.getCallsList().stream().allMatch(call -> handlers.containsKey(call.getMethod()))
        ? Optional.empty()
        : Optional.of("a batch may only call " + METHODS);
  }

  /** gRPC tells it one event at a time; results come on any thread. */
  private final class Batch extends ServerCall.Listener<CallBatch> {
    private final ServerCall<CallBatch, BatchedResult> out;
    private final List<ServerCall.Listener<?>> started = new ArrayList<>();
    private Runnable cancelCommands = () -> {};
    private boolean hasRequest;

    Batch(ServerCall<CallBatch, BatchedResult> out) {
      this.out = out;
    }

    @Override
    public void onMessage(CallBatch batch) {
      hasRequest = true;
      fault(batch).ifPresentOrElse(this::refuse, () -> start(batch));
    }

    private void start(CallBatch batch) {
      BatchResults results = new BatchResults(out, batch);
      BatchedCommands commands =
          new BatchedCommands(token -> policy.passOf(token, out), intake, results);
      cancelCommands = commands::cancel;
      out.sendHeaders(new Metadata());
      for (int position = 0; position < batch.getCallsCount(); position++) {
        BatchedRequest call = batch.getCalls(position);
        if (!commands.tryStart(call, position)) {
          commands.submit();
          started.add(
              new BatchedCall<>(handlers.get(call.getMethod()), out, position, results::send)
                  .start(call));
        }
      }
      commands.submit();
      results.flush();
    }

    private void refuse(String fault) {
      out.close(Status.INVALID_ARGUMENT.withDescription(fault), new Metadata());
    }

    @Override
    public void onHalfClose() {
      if (!hasRequest) {
        refuse("the request is missing");
      }
    }

    @Override
    public void onCancel() {
      cancelCommands.run();
      started.forEach(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
      started.forEach(ServerCall.Listener::onComplete);
    }
  }
}
