package io.rialto.admin.certificates;

import static io.rialto.admin.certificates.CertificateMakerTest.answers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Certificates from a root and an intermediate, with keys as OpenSSL 1 and cert-manager write them.
 */
@Tag("full")
class CompanyCertificatesTest {
  private static final String HERE = "127.0.0.1";

  @TempDir private Path folder;
  private Issued root;
  private Issued intermediate;

  @BeforeEach
  void issue() throws Exception {
    root = Issued.root();
    intermediate = root.intermediate(200);
    Files.writeString(folder.resolve("ca.crt"), root.pem());
    install(node(100, HERE));
  }

  @ParameterizedTest
  @CsvSource({"RSA, root", "EC, root", "EC, intermediate"})
  void aKubernetesSecretMakesANode(String algorithm, String trusted) throws Exception {
    install(intermediate.leaf(algorithm, 100, HERE, id_kp_serverAuth, id_kp_clientAuth));
    Files.writeString(
        folder.resolve("ca.crt"), (trusted.equals("root") ? root : intermediate).pem());
    NodeCertificates certificates = load();
    List<String> seen = new CopyOnWriteArrayList<>();
    ServerInterceptor look =
        new ServerInterceptor() {
          @Override
          public <Q, R> ServerCall.Listener<Q> interceptCall(
              ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            seen.add(certificates.client(session) + certificates.isNode(session));
            return next.startCall(call, headers);
          }
        };

    answers(certificates.forNodes(), certificates.toNodes(), look);
    answers(certificates.forEverybody(), new TlsFolder(folder).ofClient(), look);

    assertThat(folder.resolve("tls.key")).content().contains("BEGIN " + algorithm + " PRIVATE");
    assertThat(seen).containsExactly("true", "false");
  }

  @ParameterizedTest
  @CsvSource({
    "expired,              not now",
    "not yet valid,        not now",
    "no intermediate,      intermediates belong",
    "expired intermediate, validity check failed",
    "another CA,           no server certificate of the CA",
    "servers only,         clientAuth",
    "clients only,         TLS server authentication",
    "another host,         not for [127.0.0.1]",
    "another key,          is not the key"
  })
  void aReloadKeepsWhatWorksUntilTheFilesAreFixed(String fault, String reason) throws Exception {
    NodeCertificates certificates = load();
    Instant end = certificates.end();
    installWith(fault);

    assertThatThrownBy(() -> certificates.reload(List.of(HERE))).hasMessageContaining(reason);

    assertThat(certificates.isReloadFailed()).isTrue();
    assertThat(certificates.end()).isEqualTo(end);
    assertThat(answers(certificates.forNodes(), certificates.toNodes())).isTrue();
    intermediate = root.intermediate(200);
    Issued fixed = install(node(150, HERE));
    certificates.reload(List.of(HERE));
    assertThat(certificates.isReloadFailed()).isFalse();
    assertThat(certificates.end()).isEqualTo(fixed.end());
  }

  private void installWith(String fault) throws Exception {
    switch (fault) {
      case "expired intermediate" -> intermediate = root.intermediate(-1);
      case "another CA" -> intermediate = Issued.root().intermediate(200);
      default -> {}
    }
    Issued leaf =
        install(
            switch (fault) {
              case "expired" -> node(-1, HERE);
              case "not yet valid" -> node(401, HERE);
              case "servers only" -> intermediate.leaf("EC", 50, HERE, id_kp_serverAuth);
              case "clients only" -> intermediate.leaf("EC", 50, HERE, id_kp_clientAuth);
              case "another host" -> node(50, "n2.example");
              default -> node(50, HERE);
            });
    switch (fault) {
      case "no intermediate" -> Files.writeString(folder.resolve("tls.crt"), leaf.pem());
      case "another key" -> Files.writeString(folder.resolve("tls.key"), root.keyPem());
      default -> {}
    }
  }

  @ParameterizedTest
  @CsvSource({
    "n1.example n2.example, n1.example,            n1.example, true",
    "n1.example n2.example, n2.example,            n1.example, false",
    "n1.example,            *.example,             N1.example, true",
    "n1.a.example,          *.example,             n1.a.example, false",
    "::1 n1.example,        n1.example,            [::1],      false",
    "n1.example n2.example, n2.example n3.example, ,           true",
    "*.example,             n1.example,            ,           true",
    "n1.example,            localhost,             ,           false"
  })
  void aRenewalMustKeepTheHostsInUse(String before, String after, String own, boolean isTaken)
      throws Exception {
    install(node(100, before));
    NodeCertificates certificates = load();
    install(node(100, after));
    List<String> hosts = own == null ? List.of() : List.of(own);

    if (isTaken) {
      certificates.reload(hosts);
    } else {
      assertThatThrownBy(() -> certificates.reload(hosts)).hasMessageContaining("not for");
    }

    assertThat(certificates.isReloadFailed()).isEqualTo(!isTaken);
  }

  @Test
  void aQuoteProxyRenewsACertificateForServersOnly() throws Exception {
    install(intermediate.leaf("EC", 50, HERE, id_kp_serverAuth));
    NodeCertificates certificates = load();
    Issued renewed = install(intermediate.leaf("EC", 100, HERE, id_kp_serverAuth));

    certificates.reload(List.of());

    assertThat(certificates.end()).isEqualTo(renewed.end());
  }

  @Test
  void theExpiryIsTheEarliestInTheChain() throws Exception {
    intermediate = root.intermediate(5);
    install(node(100, HERE));
    assertThat(load().end()).isEqualTo(intermediate.end());

    intermediate = root.intermediate(350);
    install(node(350, HERE));
    assertThat(load().end()).isEqualTo(root.end());
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void aDamagedKeyIsNamedOrStillWorks(String algorithm) throws Exception {
    String key = install(intermediate.leaf(algorithm, 100, HERE, id_kp_serverAuth)).keyPem();
    Random random = new Random(1);
    int refused = 0;
    for (int i = 0; i < 100; i++) {
      int at = random.nextInt(key.length());
      String rest = random.nextBoolean() ? "" : (char) random.nextInt(128) + key.substring(at + 1);
      Files.writeString(folder.resolve("tls.key"), key.substring(0, at) + rest);
      try {
        load();
      } catch (IOException e) {
        assertThat(e).hasMessageContaining("tls.key");
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(50);
  }

  private Issued node(int endsInDays, String hosts) throws Exception {
    return intermediate.leaf("EC", endsInDays, hosts, id_kp_serverAuth, id_kp_clientAuth);
  }

  private Issued install(Issued leaf) throws IOException {
    Files.writeString(folder.resolve("tls.crt"), leaf.pem() + intermediate.pem());
    Files.writeString(folder.resolve("tls.key"), leaf.keyPem());
    return leaf;
  }

  private NodeCertificates load() throws IOException {
    return NodeCertificates.of(new TlsFolder(folder));
  }
}
