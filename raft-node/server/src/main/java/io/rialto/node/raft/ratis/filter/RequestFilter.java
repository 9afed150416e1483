package io.rialto.node.raft.ratis.filter;

import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Looks at each Raft request before Ratis does. */
public interface RequestFilter {
  /** Empty if Ratis may have the request. */
  Optional<Status> refusal(Message request);

  /** The first refusal closes the call, and Ratis gets nothing more from it. */
  static <Q, R> ServerCall.Listener<Q> startCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next, RequestFilter filter) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean isRefused;

      @Override
      public void onMessage(Q request) {
        if (isRefused) {
          return;
        }
        Optional<Status> refusal = filter.refusal((Message) request);
        isRefused = refusal.isPresent();
        if (isRefused) {
          call.close(refusal.get(), new Metadata());
        } else {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!isRefused) {
          super.onHalfClose();
        }
      }
    };
  }
}
