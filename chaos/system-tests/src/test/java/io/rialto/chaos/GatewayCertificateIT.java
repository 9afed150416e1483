package io.rialto.chaos;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.util.CertificateUtils;
import io.rialto.admin.certificates.CertificateMaker;
import io.rialto.admin.cluster.Ports;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.tls.ConsoleCertificate;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway's own TLS, as an ingress meets it. No node runs. */
class GatewayCertificateIT {
  private static final List<String> NAMES = List.of("gateway.internal", "localhost");

  @TempDir private Path folder;
  private ConsoleServer server;
  private ConsoleCertificate certificate;

  @BeforeEach
  void start() throws IOException {
    CertificateMaker.makeForConsole(folder, NAMES);
    server =
        new ConsoleServer(
            ClientOptions.of(List.of("127.0.0.1:" + Ports.free(1).get(0))),
            new ConsoleOptions(
                new InetSocketAddress("127.0.0.1", 0),
                folder,
                false,
                List.of(),
                "",
                null,
                folder.resolve("machine-keys"),
                List.of("trade.example.com")));
    certificate = server.certificate().orElseThrow();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void allowedHostsAloneJudgesANameThatTheCertificateLacks() throws Exception {
    assertThat(get(trustingTheFile(), "trade.example.com")).startsWith("HTTP/1.1 200");
    assertThat(get(trustingTheFile(), "other.example.com")).startsWith("HTTP/1.1 421");
  }

  @Test
  void aRenewedCertificateServesNewConnections() throws Exception {
    CertificateMaker.makeForConsole(folder, NAMES);
    assertThatThrownBy(() -> get(trustingTheFile(), "localhost"))
        .isInstanceOf(SSLHandshakeException.class);

    certificate.reload();

    assertThat(get(trustingTheFile(), "localhost")).startsWith("HTTP/1.1 200");
    assertThat(certificate.pin()).isEqualTo(new TlsFolder(folder).consolePin());
  }

  @Test
  void aClientCannotResumeASessionOfTheFormerCertificate() throws Exception {
    SSLContext former = trustingTheFile();
    assertThat(get(former, "localhost")).startsWith("HTTP/1.1 200");

    CertificateMaker.makeForConsole(folder, NAMES);
    certificate.reload();

    assertThatThrownBy(() -> get(former, "localhost")).isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void unfitFilesAreRefusedUntilTheyAreFixed() throws Exception {
    SSLContext former = trustingTheFile();
    byte[] formerKey = Files.readAllBytes(folder.resolve(TlsFolder.CONSOLE_KEY));
    CertificateMaker.makeForConsole(folder, List.of("elsewhere.internal"));
    assertThatThrownBy(certificate::reload).hasMessageContaining("is for [elsewhere.internal]");

    CertificateMaker.makeForConsole(folder, NAMES);
    byte[] key = Files.readAllBytes(folder.resolve(TlsFolder.CONSOLE_KEY));
    Files.write(folder.resolve(TlsFolder.CONSOLE_KEY), formerKey);
    assertThatThrownBy(certificate::reload).hasMessageContaining("is not the key");
    assertThat(certificate.isReloadFailed()).isTrue();
    assertThat(get(former, "localhost")).startsWith("HTTP/1.1 200");

    Files.write(folder.resolve(TlsFolder.CONSOLE_KEY), key);
    certificate.reload();
    assertThat(certificate.isReloadFailed()).isFalse();

    Files.write(folder.resolve(TlsFolder.CONSOLE_KEY), formerKey);
    assertThatThrownBy(certificate::reload).hasMessageContaining("is not the key");
  }

  private SSLContext trustingTheFile() throws Exception {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream pem = Files.newInputStream(folder.resolve(TlsFolder.CONSOLE))) {
      trusted.setCertificateEntry("gateway", CertificateUtils.getX509Certificates(pem)[0]);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private String get(SSLContext tls, String host) throws IOException {
    int port = URI.create(server.address()).getPort();
    try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
      String request = "GET /icon.svg HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
