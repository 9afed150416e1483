package io.rialto.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ChoiceChannelCredentials;
import io.grpc.ChoiceServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * Credentials with which grpc-netty makes {@link FullHandshakes}, also where BoringSSL is on the
 * class path. An application's other transport takes the second choice, which is gRPC's own TLS.
 */
final class GrpcCredentials {
  private GrpcCredentials() {}

  static ChannelCredentials client(Optional<KeyManager> own, TrustManager servers) {
    SslContextBuilder netty = SslContextBuilder.forClient().trustManager(servers);
    TlsChannelCredentials.Builder other = TlsChannelCredentials.newBuilder().trustManager(servers);
    own.ifPresent(netty::keyManager);
    own.ifPresent(other::keyManager);
    return ChoiceChannelCredentials.create(
        NettySslContextChannelCredentials.create(build(netty)), other.build());
  }

  static ServerCredentials server(KeyManager own, TrustManager clients, ClientAuth clientAuth) {
    SslContextBuilder netty =
        SslContextBuilder.forServer(own).trustManager(clients).clientAuth(clientAuth);
    TlsServerCredentials.Builder other =
        TlsServerCredentials.newBuilder()
            .keyManager(own)
            .trustManager(clients)
            .clientAuth(TlsServerCredentials.ClientAuth.valueOf(clientAuth.name()));
    return ChoiceServerCredentials.create(
        NettySslContextServerCredentials.create(build(netty)), other.build());
  }

  private static SslContext build(SslContextBuilder builder) {
    try {
      return GrpcSslContexts.configure(builder, SslProvider.JDK)
          .sslContextProvider(FullHandshakes.PROVIDER)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException("cannot create a TLS context", e);
    }
  }
}
