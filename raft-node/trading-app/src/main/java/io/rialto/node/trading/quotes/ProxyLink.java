package io.rialto.node.trading.quotes;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.process.Reasons;
import io.rialto.node.transport.CertificateFailure;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.quotes.QuoteProxyStatusRequest;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.proto.quotes.SignedQuote;
import java.util.concurrent.TimeUnit;

/** The way to one quote proxy. Belongs to the desk's thread; answers come on gRPC's. */
final class ProxyLink {

  private static final long RECONNECT_NANOS_MIN =
      TimeUnit.MILLISECONDS.toNanos(QuoteLimits.QUOTE_PAUSE_MILLIS_MAX);

  private final String endpoint;
  private final ManagedChannel channel;
  private final QuotesGrpc.QuotesStub quotes;
  private long reconnectedAtNanos = System.nanoTime();

  /**
   * @param endpoint host:port
   */
  ProxyLink(Transport transport, String endpoint) {
    this(
        endpoint,
        transport.to(endpoint).maxInboundMessageSize(TransportLimits.MESSAGE_BYTES_MAX).build());
  }

  ProxyLink(String endpoint, ManagedChannel channel) {
    this.endpoint = endpoint;
    this.channel = channel;
    this.quotes = QuotesGrpc.newStub(channel);
  }

  String endpoint() {
    return endpoint;
  }

  void ask(QuoteRequest request, long deadlineMillis, StreamObserver<SignedQuote> answer) {
    quotes.withDeadlineAfter(deadlineMillis, TimeUnit.MILLISECONDS).getQuote(request, answer);
  }

  void status(StreamObserver<QuoteProxyStatus> answer) {
    quotes
        .withDeadlineAfter(QuoteLimits.QUOTE_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .status(QuoteProxyStatusRequest.getDefaultInstance(), answer);
  }

  /** Why a call has got no answer, in an operator's words. */
  static String whyUnreached(Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "no reply within " + QuoteLimits.QUOTE_CALL_MILLIS_MAX + " ms";
    }
    if (status.getCause() == null) {
      return status.getDescription() == null ? status.getCode().name() : status.getDescription();
    }
    String reasons = Reasons.of(status.getCause());
    return CertificateFailure.of(status.getCause())
        .orElse(reasons.contains("Connection refused") ? "connection refused" : reasons);
  }

  /** Left alone, a channel that could not connect tries again after up to two minutes. */
  void connectAtOnce() {
    long now = System.nanoTime();
    if (now - reconnectedAtNanos >= RECONNECT_NANOS_MIN) {
      reconnectedAtNanos = now;
      channel.resetConnectBackoff();
    }
  }

  void close() {
    channel.shutdownNow();
  }
}
