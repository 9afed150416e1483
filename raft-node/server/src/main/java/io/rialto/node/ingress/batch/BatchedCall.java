package io.rialto.node.ingress.batch;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.forwarding.Forwarding;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of a batch, as its handler sees it. It shares the batch's connection and deadline. */
final class BatchedCall<Q, R> extends ServerCall<Q, R> {

  private static final Logger LOG = LoggerFactory.getLogger(BatchedCall.class);

  private final ServerMethodDefinition<Q, R> method;
  private final ServerCall<?, ?> batch;
  private final Consumer<BatchedResult> whenClosed;

  // Guarded by this.
  private final BatchedResult.Builder result = BatchedResult.newBuilder();
  private boolean isClosed;

  BatchedCall(
      ServerMethodDefinition<Q, R> method,
      ServerCall<?, ?> batch,
      int position,
      Consumer<BatchedResult> whenClosed) {
    this.method = method;
    this.batch = batch;
    this.whenClosed = whenClosed;
    result.setPosition(position);
  }

  /** Returns who must be told of the batch's end. A handler that throws fails only its own call. */
  Listener<Q> start(BatchedRequest call) {
    Metadata headers = new Metadata();
    if (!call.getToken().isEmpty()) {
      headers.put(Authentication.AUTHORIZATION, "Bearer " + call.getToken());
    }
    Listener<Q> handler = new Listener<>() {};
    try {
      handler = method.getServerCallHandler().startCall(this, headers);
      handler.onMessage(getMethodDescriptor().parseRequest(new Request(call.getRequest())));
      handler.onHalfClose();
    } catch (RuntimeException e) {
      close(failure(call.getMethod(), e), new Metadata());
    }
    return handler;
  }

  /** Logs that a handler has thrown, and returns the status of its call. */
  static Status failure(String method, RuntimeException thrown) {
    LOG.warn("a batched call of {} failed", method, thrown);
    return Status.UNKNOWN.withDescription("the call failed; the node's log says why");
  }

  @Override
  public void request(int messages) {
    // The only request is in memory already.
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    String leader = headers.get(Forwarding.LEADER);
    if (leader != null) {
      result.setLeader(leader);
    }
  }

  @Override
  public synchronized void sendMessage(R reply) {
    try (InputStream bytes = getMethodDescriptor().streamResponse(reply)) {
      result.setReply(ByteString.readFrom(bytes, Math.max(1, bytes.available())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    if (!isClosed) {
      isClosed = true;
      sendHeaders(trailers);
      result
          .setStatus(status.getCode().value())
          .setDescription(Objects.requireNonNullElse(status.getDescription(), ""));
      whenClosed.accept(result.build());
    }
  }

  @Override
  public boolean isCancelled() {
    return batch.isCancelled();
  }

  @Override
  public Attributes getAttributes() {
    return batch.getAttributes();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }

  /** Without a known length, it would be taken for a compressed message. */
  private static final class Request extends ByteArrayInputStream implements KnownLength {
    Request(ByteString bytes) {
      super(bytes.toByteArray());
    }
  }
}
