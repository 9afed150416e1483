package io.rialto.admin.cluster;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.quotes.QuoteProxyStatus;
import io.rialto.proto.quotes.QuoteProxyStatusRequest;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Asks a cluster's quote proxy how it is. */
public final class QuoteProxies {

  private QuoteProxies() {}

  /** What the proxy says of itself, since its process began; blocks. */
  public static QuoteProxyStatus status(ClusterFile cluster) throws ClusterException {
    return status(cluster, ClusterLimits.SOURCE_MAX);
  }

  /** The same, if it says so soon. */
  static Optional<QuoteProxyStatus> statusIfItAnswers(ClusterFile cluster) {
    try {
      return Optional.of(status(cluster, ClusterLimits.STATUS_MAX));
    } catch (ClusterException silent) {
      return Optional.empty();
    }
  }

  /** Only nodes can connect to the proxy of a secure cluster, whose certificates are at hand. */
  private static ChannelCredentials credentials(ClusterFile cluster) throws ClusterException {
    try {
      return cluster.tls() == null
          ? InsecureChannelCredentials.create()
          : NodeCertificates.of(new TlsFolder(Path.of(cluster.tls()))).toNodes();
    } catch (IOException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  private static QuoteProxyStatus status(ClusterFile cluster, Duration patience)
      throws ClusterException {
    try {
      return ask(
          cluster, patience, proxy -> proxy.status(QuoteProxyStatusRequest.getDefaultInstance()));
    } catch (StatusRuntimeException e) {
      throw new ClusterException("the quote proxy did not say how it is: " + e.getStatus(), e);
    }
  }

  /** A quote that stays out of the log; empty if the source gives none. */
  static Optional<SignedQuote> sample(ClusterFile cluster, String symbol) throws ClusterException {
    QuoteRequest request =
        QuoteRequest.newBuilder().setSymbol(symbol).setUser(ClusterAccess.ADMINISTRATOR).build();
    try {
      return Optional.of(ask(cluster, ClusterLimits.SOURCE_MAX, proxy -> proxy.getQuote(request)));
    } catch (StatusRuntimeException none) {
      return Optional.empty();
    }
  }

  private static <T> T ask(
      ClusterFile cluster, Duration patience, Function<QuotesGrpc.QuotesBlockingStub, T> call)
      throws ClusterException {
    String endpoint = cluster.quoteProxy().endpoint();
    ManagedChannel channel = Grpc.newChannelBuilder(endpoint, credentials(cluster)).build();
    try {
      return call.apply(
          QuotesGrpc.newBlockingStub(channel)
              .withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS)
              .withWaitForReady());
    } finally {
      channel.shutdownNow();
    }
  }
}
