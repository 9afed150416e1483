package io.rialto.admin.certificates;

import static io.rialto.admin.certificates.CertificateMakerTest.answers;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.util.CertificateUtils;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaNamesTest {
  private static final List<String> HERE = List.of("127.0.0.1");

  @TempDir private Path folder;

  @Test
  void noTwoCasHaveTheSameName() throws Exception {
    List<X500Principal> names = new ArrayList<>();
    for (String own : List.of("old", "next")) {
      CertificateMaker.make(folder.resolve(own), HERE);
      CertificateMaker.makeForConsole(folder.resolve(own), HERE);
      for (String ca : List.of("nodes-ca.crt", "clients-ca.crt", "console.crt")) {
        names.add(read(own + "/" + ca).getSubjectX500Principal());
      }
    }

    assertThat(names).doesNotHaveDuplicates();
  }

  @Test
  void aCertificateIdentifiesTheKeyOfItsCa() throws Exception {
    CertificateMaker.make(folder, HERE);

    assertThat(
            AuthorityKeyIdentifier.fromExtensions(extensions("node.crt")).getKeyIdentifierOctets())
        .isEqualTo(
            SubjectKeyIdentifier.fromExtensions(extensions("nodes-ca.crt")).getKeyIdentifier());
  }

  @Test
  void aDirectoryWithTheNamesOfRelease040IsRenewedUnderItsCas() throws Exception {
    Issued root = Issued.root();
    Issued nodes = root.intermediate("Rialto nodes", 200);
    Issued clients = root.intermediate("Rialto clients", 200);
    write("nodes-ca", nodes);
    write("clients-ca", clients);
    write("node", nodes.named("Rialto node"));
    write("client-alice/client", clients.named("alice"));
    write("console", root.intermediate("Rialto console", 200).named("Rialto console"));
    NodeCertificates running = NodeCertificates.of(new TlsFolder(folder));

    CertificateMaker.make(folder, HERE);
    CertificateMaker.makeForConsole(folder, HERE);
    TlsFolder alice = new TlsFolder(CertificateMaker.makeClient(folder, "alice"));

    NodeCertificates renewed = NodeCertificates.of(new TlsFolder(folder));
    assertThat(answers(renewed.forNodes(), running.toNodes())).isTrue();
    assertThat(answers(renewed.forEverybody(), alice.ofClient())).isTrue();
    assertThat(renewed.isCaShared()).isFalse();
    assertThat(CertificateMaker.hostsOf(folder.resolve("console.crt"))).isEqualTo(HERE);
  }

  @Test
  void aClientCertificateIsRenewedAfterItsCaWasReplaced() throws Exception {
    CertificateMaker.makeClient(folder, "alice");
    Files.delete(folder.resolve("clients-ca.crt"));
    Files.delete(folder.resolve("clients-ca.key"));

    CertificateMaker.makeClient(folder, "alice");

    assertThat(read("client-alice/client.crt").getIssuerX500Principal())
        .isEqualTo(read("clients-ca.crt").getSubjectX500Principal());
  }

  private Extensions extensions(String file) throws Exception {
    return new JcaX509CertificateHolder(read(file)).getExtensions();
  }

  private X509Certificate read(String file) throws Exception {
    try (InputStream pem = Files.newInputStream(folder.resolve(file))) {
      return CertificateUtils.getX509Certificates(pem)[0];
    }
  }

  private void write(String name, Issued issued) throws Exception {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name + ".crt"), issued.pem());
    try (JcaPEMWriter key =
        new JcaPEMWriter(Files.newBufferedWriter(folder.resolve(name + ".key")))) {
      key.writeObject(new JcaPKCS8Generator(issued.pair().getPrivate(), null));
    }
  }
}
