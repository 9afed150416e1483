package io.rialto.node.ingress.policy;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.sequencer.Refusal;
import java.util.function.Function;

/** A call that holds a slot until it ends, and whose request is authorized before it is served. */
final class AdmittedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private final Runnable freeSlot;
  private final Function<Q, Refusal> check;
  private final Refusals refusals;

  /**
   * @param check gives null for a request that may be served
   */
  AdmittedCall(
      ServerCall<Q, R> call, Runnable freeSlot, Function<Q, Refusal> check, Refusals refusals) {
    super(call);
    this.freeSlot = freeSlot;
    this.check = check;
    this.refusals = refusals;
  }

  ServerCall.Listener<Q> start(ServerCallHandler<Q, R> service, Metadata headers) {
    try {
      return new Events(service.startCall(this, headers));
    } catch (RuntimeException e) {
      freeSlot.run();
      throw e;
    }
  }

  /** The slot first, so that a caller who has the answer finds it free. */
  @Override
  public void close(Status status, Metadata trailers) {
    freeSlot.run();
    super.close(status, trailers);
  }

  private final class Events extends SimpleForwardingServerCallListener<Q> {
    private boolean isRefused;

    Events(ServerCall.Listener<Q> service) {
      super(service);
    }

    @Override
    public void onMessage(Q request) {
      if (isRefused) {
        return;
      }
      Refusal refusal = check.apply(request);
      if (refusal == null) {
        super.onMessage(request);
      } else {
        isRefused = true;
        refusals.refuse(AdmittedCall.this, refusal);
      }
    }

    @Override
    public void onHalfClose() {
      if (!isRefused) {
        super.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      freeSlot.run();
      super.onCancel();
    }

    @Override
    public void onComplete() {
      freeSlot.run();
      super.onComplete();
    }
  }
}
