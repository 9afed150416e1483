package io.rialto.node.ingress.methods;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.InputStream;

/** The caller's side of a call. A failure before the first message is trailers-only. Any thread. */
final class Response {
  private final ServerCall<InputStream, InputStream> call;

  // Guarded by this.
  private boolean hasHeaders;
  private boolean isClosed;

  Response(ServerCall<InputStream, InputStream> call) {
    this.call = call;
  }

  /** Sends a unary call's reply, or ends any call with a failure. Only the first end counts. */
  synchronized void end(Outcome outcome) {
    if (isClosed) {
      return;
    }
    boolean isOk = outcome.status().isOk();
    if (isOk) {
      send(outcome);
    }
    isClosed = true;
    call.close(isOk ? Status.OK : outcome.status(), isOk ? new Metadata() : outcome.metadata());
  }

  /** The first message's metadata are the response headers. */
  synchronized void send(Outcome done) {
    if (isClosed) {
      return;
    }
    if (!hasHeaders) {
      hasHeaders = true;
      call.sendHeaders(done.metadata());
    }
    call.sendMessage(new ByteArrayInputStream(done.body().toByteArray()));
  }
}
