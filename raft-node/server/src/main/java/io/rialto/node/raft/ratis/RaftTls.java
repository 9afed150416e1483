package io.rialto.node.raft.ratis;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/** Gives Ratis the JDK's TLS: BoringSSL, its default, fails with a noexec /tmp and with musl. */
public final class RaftTls {
  private RaftTls() {}

  public static GrpcTlsConfig mutual(KeyManager own, TrustManager peers) {
    return GrpcTlsConfig.newBuilder()
        .setKeyManager(own)
        .setTrustManager(peers)
        .setMutualTls(true)
        .setSslProvider(SslProvider.JDK)
        .build();
  }
}
