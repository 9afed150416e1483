package io.rialto.admin.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The other side of each connection would resume its TLS session, as release 0.4.0 does. */
class FullHandshakeTest {
  private static final String HERE = "127.0.0.1";

  @TempDir private Path folder;
  private NodeCertificates node;
  private NodeCertificates peer;
  private Server server;
  private ManagedChannel channel;
  private volatile SSLSession served;

  @BeforeEach
  void issue() throws IOException {
    CertificateMaker.make(folder, List.of(HERE));
    node = NodeCertificates.of(new TlsFolder(folder));
    peer = NodeCertificates.of(new TlsFolder(folder));
  }

  @AfterEach
  void stop() {
    if (channel != null) {
      channel.shutdownNow();
    }
    server.shutdownNow();
  }

  @ParameterizedTest
  @CsvSource({"TLSv1.2, true", "TLSv1.2, false", "TLSv1.3, true", "TLSv1.3, false"})
  void aPortPresentsItsRenewedCertificateToAClientThatReturns(String protocol, boolean isForNodes)
      throws Exception {
    serve(isForNodes ? node.forNodes() : node.forEverybody());
    SSLContext client = SSLContext.getInstance(protocol);
    client.init(
        new KeyManager[] {peer.keyManager()}, new TrustManager[] {peer.trustManager()}, null);
    Certificate former = presentedTo(client);

    Certificate renewed = renew();

    assertThat(presentedTo(client)).isEqualTo(renewed).isNotEqualTo(former);
  }

  @Test
  void aNodePresentsItsRenewedCertificateWhenItReconnects() throws Exception {
    connectToResumingServer(node.toNodes());

    Certificate renewed = renew();
    callOnNewConnection();

    assertThat(served.getPeerCertificates()[0]).isEqualTo(renewed);
  }

  @Test
  void aClientChecksTheServerAgainstAReplacedCaWhenItReconnects() throws Exception {
    connectToResumingServer(new TlsFolder(folder).ofClient());

    CertificateMaker.make(folder.resolve("next"), List.of(HERE));
    Files.copy(
        folder.resolve("next").resolve(TlsFolder.NODES_AUTHORITY),
        folder.resolve(TlsFolder.NODES_AUTHORITY),
        StandardCopyOption.REPLACE_EXISTING);

    assertThatThrownBy(this::callOnNewConnection).hasCauseInstanceOf(SSLHandshakeException.class);
  }

  private Certificate renew() throws Exception {
    CertificateMaker.renewNode(folder);
    node.reload(List.of());
    try (InputStream pem = Files.newInputStream(folder.resolve(TlsFolder.NODE))) {
      return CertificateFactory.getInstance("X.509").generateCertificate(pem);
    }
  }

  private Certificate presentedTo(SSLContext client) throws IOException {
    try (SSLSocket socket =
        (SSLSocket) client.getSocketFactory().createSocket(HERE, server.getPort())) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(30_000);
      // A session ticket comes before the server's first byte of HTTP/2.
      assertThat(socket.getInputStream().read()).isNotNegative();
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  private void connectToResumingServer(ChannelCredentials credentials) throws IOException {
    serve(
        TlsServerCredentials.newBuilder()
            .keyManager(peer.keyManager())
            .trustManager(peer.trustManager())
            .clientAuth(TlsServerCredentials.ClientAuth.OPTIONAL)
            .build());
    channel = NettyChannelBuilder.forAddress(HERE, server.getPort(), credentials).build();
    callOnNewConnection();
  }

  private void callOnNewConnection() {
    channel.enterIdle();
    await().until(() -> channel.getState(false) == ConnectivityState.IDLE);
    HealthGrpc.newBlockingStub(channel)
        .withDeadlineAfter(30, TimeUnit.SECONDS)
        .check(HealthCheckRequest.getDefaultInstance());
  }

  private void serve(ServerCredentials credentials) throws IOException {
    ServerInterceptor recordSession =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            served = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            return next.startCall(call, headers);
          }
        };
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(HERE, 0), credentials)
            .addService(new HealthStatusManager().getHealthService())
            .intercept(recordSession)
            .build()
            .start();
  }
}
