package io.rialto.client.sdk;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** gRPC over TCP, with or without TLS. */
final class NettyTransport implements Transport {

  private final Path tls;
  private final ChannelCredentials credentials;

  /**
   * @param tls the folder with the nodes' CA certificate; null for plain text
   * @throws IllegalArgumentException if the certificate cannot be read
   * @throws IllegalStateException if no call can work on this class path
   */
  NettyTransport(Path tls) {
    ClassPathCheck.run();
    this.tls = tls;
    try {
      credentials =
          tls == null ? InsecureChannelCredentials.create() : new TlsFolder(tls).ofClient();
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  @Override
  public ManagedChannel open(String endpoint, Executor executor) {
    return builder(endpoint, executor, credentials).build();
  }

  /** The same, with all calls passing an interceptor. */
  Transport intercepting(ClientInterceptor interceptor) {
    return (endpoint, executor) ->
        builder(endpoint, executor, credentials).intercept(interceptor).build();
  }

  /**
   * The same with a {@link Diagnosis} of failures. It fails fast until any node has answered.
   *
   * @param keepsAlive whether a connection fails when a node stops answering pings during a call
   */
  Transport diagnosing(boolean keepsAlive) {
    return new Transport() {
      private volatile boolean hasAnswer;

      @Override
      public ManagedChannel open(String endpoint, Executor executor) {
        NettyChannelBuilder channel = builder(endpoint, executor, credentials);
        if (keepsAlive) {
          channel.keepAliveTime(ClientLimits.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
        }
        Supplier<ManagedChannel> withTls =
            () -> builder(endpoint, executor, TlsChannelCredentials.create()).build();
        return channel.intercept(new Diagnosis(tls, withTls, () -> hasAnswer = true)).build();
      }

      @Override
      public boolean failsFast() {
        return !hasAnswer;
      }
    };
  }

  private static NettyChannelBuilder builder(
      String endpoint, Executor executor, ChannelCredentials credentials) {
    return NettyChannelBuilder.forTarget(HostResolver.target(endpoint), credentials)
        .executor(executor)
        .disableRetry()
        .maxInboundMessageSize(ClientLimits.MESSAGE_BYTES_MAX);
  }
}
