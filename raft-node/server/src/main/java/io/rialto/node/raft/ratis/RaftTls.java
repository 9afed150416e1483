package io.rialto.node.raft.ratis;

import io.rialto.tls.FullHandshakes;
import java.security.Security;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2SecurityUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;

/**
 * Gives Ratis the JDK's TLS, with {@link FullHandshakes}. BoringSSL, its default, fails with a
 * noexec /tmp and with musl.
 */
public final class RaftTls {
  private RaftTls() {}

  public static GrpcTlsConfig mutual(KeyManager own, TrustManager peers) {
    // Ratis takes a provider only by its name. As the last one, it is nobody's default.
    Security.addProvider(FullHandshakes.PROVIDER);
    return GrpcTlsConfig.newBuilder()
        .setKeyManager(own)
        .setTrustManager(peers)
        .setMutualTls(true)
        .setSslProvider(SslProvider.JDK)
        .setJsseProviderName(FullHandshakes.PROVIDER.getName())
        // gRPC narrows the cipher suites only for the providers that it knows.
        .setCipherSuites(Http2SecurityUtil.CIPHERS)
        .setCipherSuiteFilter(SupportedCipherSuiteFilter.INSTANCE)
        .build();
  }
}
