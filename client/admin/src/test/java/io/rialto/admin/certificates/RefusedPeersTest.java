package io.rialto.admin.certificates;

import static io.rialto.admin.certificates.CertificateMakerTest.answers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import io.rialto.tls.NodeCertificates;
import io.rialto.tls.RefusedPeer;
import io.rialto.tls.TlsFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedPeersTest {
  private static final String HERE = "127.0.0.1";

  @TempDir private Path work;
  private final List<String> log = new CopyOnWriteArrayList<>();
  private Issued ca;
  private NodeCertificates node;

  @BeforeEach
  void issue() throws Exception {
    ca = Issued.root();
    node = load(server(ca, 100, HERE)).watched(log::add);
  }

  @AfterEach
  void stop() {
    node.stopWatching();
  }

  @ParameterizedTest
  @CsvSource({
    "false, 100, 127.0.0.1,  its certificate is from a CA that nodes-ca.crt lacks (CN=Root)",
    "true,  -1,  127.0.0.1,  its certificate expired on 2",
    "true,  401, 127.0.0.1,  its certificate is not valid before 2",
    "true,  100, n2.example, No subject alternative names matching IP address 127.0.0.1"
  })
  void aRefusedServerIsNamedWithTheReason(
      boolean isOwnCa, int endsInDays, String host, String reason) throws Exception {
    NodeCertificates peer = load(server(isOwnCa ? ca : Issued.root(), endsInDays, host));

    assertThat(answers(peer.forNodes(), node.toNodes())).isFalse();

    RefusedPeer refused = node.refusedPeers().get(0);
    assertThat(refused.peer()).matches("127\\.0\\.0\\.1:[0-9]+");
    assertThat(refused.reason()).startsWith(reason);
    assertThat(log)
        .containsExactly("a peer is refused: " + refused.peer() + ": " + refused.reason());
  }

  @Test
  void aRefusedCallerIsLoggedOnceForBothPortsAndInOneLine() throws Exception {
    Issued expired = server(ca, -1, "n2.example\nforged");
    NodeCertificates peer = load(expired);

    assertThat(answers(node.forEverybody(), peer.toNodes())).isFalse();
    assertThat(log).hasSize(1);
    assertThat(answers(node.forNodes(), peer.toNodes())).isFalse();

    assertThat(log)
        .containsExactly(
            "a peer is refused: a caller with a certificate for [n2.example forged]: its"
                + " certificate expired on "
                + expired.end());
  }

  @Test
  void aUsersCertificateIsNotListed() throws Exception {
    NodeCertificates alice = load(ca.named("alice", id_kp_clientAuth));

    assertThat(answers(node.forNodes(), alice.toNodes())).isFalse();

    assertThat(node.refusedPeers()).isEmpty();
  }

  private static Issued server(Issued issuer, int endsInDays, String host) throws Exception {
    return issuer.leaf("EC", endsInDays, host, id_kp_serverAuth, id_kp_clientAuth);
  }

  private NodeCertificates load(Issued own) throws Exception {
    Path folder = Files.createTempDirectory(work, "tls");
    Files.writeString(folder.resolve(TlsFolder.NODES_AUTHORITY), ca.pem());
    Files.writeString(folder.resolve(TlsFolder.CLIENTS_AUTHORITY), ca.pem());
    Files.writeString(folder.resolve(TlsFolder.NODE), own.pem());
    Files.writeString(folder.resolve(TlsFolder.NODE_KEY), own.keyPem());
    return NodeCertificates.of(new TlsFolder(folder));
  }
}
