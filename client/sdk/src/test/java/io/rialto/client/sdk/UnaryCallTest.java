package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.PutUserRequest;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnaryCallTest {

  /** gRPC writes a waiting request some time after the connection is there. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theDialTimeoutEndsOnlyAnAttemptThatHasNoConnection(boolean isConnected) {
    Dialling channel = new Dialling();
    SentMark call =
        UnaryCall.start(
            channel,
            AccessGrpc.getPutUserMethod(),
            PutUserRequest.getDefaultInstance(),
            Deadline.after(1, TimeUnit.HOURS),
            answer -> {});
    if (isConnected) {
      channel.tracer.streamCreated(Attributes.EMPTY, new Metadata());
    }

    call.cancelUnlessSent(1_000);

    assertThat(channel.isCancelled).isEqualTo(!isConnected);
  }

  /** Writes nothing. */
  private static final class Dialling extends Channel {
    ClientStreamTracer tracer;
    boolean isCancelled;

    @Override
    public String authority() {
      return "node";
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      tracer =
          options
              .getStreamTracerFactories()
              .get(0)
              .newClientStreamTracer(
                  ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata());
      return new ClientCall<>() {
        @Override
        public void start(Listener<R> listener, Metadata headers) {}

        @Override
        public void request(int messages) {}

        @Override
        public void sendMessage(Q message) {}

        @Override
        public void halfClose() {}

        @Override
        public void cancel(String message, Throwable cause) {
          isCancelled = true;
        }
      };
    }
  }
}
