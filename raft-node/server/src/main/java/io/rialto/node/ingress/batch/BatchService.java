package io.rialto.node.ingress.batch;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.rialto.node.ops.Limits;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Serves batch.proto. It grants nothing: each call goes to the handler that would get it alone. */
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

  /** The services must be behind the policy already. */
  public BatchService(List<ServerServiceDefinition> guarded) {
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
    if (batch.getCallsCount() < 1 || batch.getCallsCount() > Limits.BATCHED_CALLS_MAX) {
      return Optional.of("a batch must have 1 to " + Limits.BATCHED_CALLS_MAX + " calls");
    }
    return batch.getCallsList().stream().allMatch(call -> handlers.containsKey(call.getMethod()))
        ? Optional.empty()
        : Optional.of("a batch may only call " + METHODS);
  }

  /** gRPC tells it one event at a time; results come on any thread. */
  private final class Batch extends ServerCall.Listener<CallBatch> {
    private final ServerCall<CallBatch, BatchedResult> out;
    private final List<ServerCall.Listener<?>> started = new ArrayList<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private boolean hasRequest;

    Batch(ServerCall<CallBatch, BatchedResult> out) {
      this.out = out;
    }

    @Override
    public void onMessage(CallBatch batch) {
      hasRequest = true;
      fault(batch).ifPresentOrElse(this::refuse, () -> start(batch.getCallsList()));
    }

    private void start(List<BatchedRequest> calls) {
      unanswered.set(calls.size());
      out.sendHeaders(new Metadata());
      for (BatchedRequest call : calls) {
        started.add(
            new BatchedCall<>(handlers.get(call.getMethod()), out, started.size(), this::answer)
                .start(call));
      }
    }

    private synchronized void answer(BatchedResult result) {
      out.sendMessage(result);
      if (unanswered.decrementAndGet() == 0) {
        out.close(Status.OK, new Metadata());
      }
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
      started.forEach(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
      started.forEach(ServerCall.Listener::onComplete);
    }
  }
}
