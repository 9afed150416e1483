package io.rialto.node.ingress.policy;

import io.grpc.ForwardingServerCallListener;
import io.grpc.ServerCall;
import java.util.Optional;
import java.util.function.Function;

/** Starts a unary call once its request is known. */
final class FirstRequest<Q> extends ForwardingServerCallListener<Q> {
  private final Function<Optional<Q>, ServerCall.Listener<Q>> start;
  private ServerCall.Listener<Q> listener = new ServerCall.Listener<>() {};
  private boolean isStarted;

  /** {@code start} gets an empty request if the caller half-closes without sending one. */
  FirstRequest(ServerCall<Q, ?> call, Function<Optional<Q>, ServerCall.Listener<Q>> start) {
    this.start = start;
    call.request(1);
  }

  @Override
  protected ServerCall.Listener<Q> delegate() {
    return listener;
  }

  @Override
  public void onMessage(Q request) {
    startOnce(Optional.of(request));
    super.onMessage(request);
  }

  @Override
  public void onHalfClose() {
    startOnce(Optional.empty());
    super.onHalfClose();
  }

  private void startOnce(Optional<Q> request) {
    if (!isStarted) {
      isStarted = true;
      listener = start.apply(request);
    }
  }
}
