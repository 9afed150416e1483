package io.rialto.node;

import io.rialto.node.transport.Transport;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** One CA for nodes and clients. */
public final class TestCa {
  private final Path work;
  private final KeyPair ca = pair();

  public TestCa(Path work) throws Exception {
    this.work = work;
  }

  /** Of a node at this host; its files lie in a folder of that name. */
  public Transport transport(String host) throws Exception {
    return Transport.secured(NodeCertificates.of(new TlsFolder(issue(host))));
  }

  /** Writes a folder for {@code --tls}. */
  public Path issue(String host) throws Exception {
    Path folder = Files.createDirectory(work.resolve(host));
    KeyPair own = pair();
    int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
    GeneralNames names = new GeneralNames(new GeneralName(type, host));
    write(
        folder.resolve(TlsFolder.NODE),
        signed(
            certificate("node", own).addExtension(Extension.subjectAlternativeName, false, names)));
    write(folder.resolve(TlsFolder.NODE_KEY), own.getPrivate());
    write(
        folder.resolve(TlsFolder.NODES_AUTHORITY),
        signed(
            certificate("Root", ca)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))));
    Files.copy(
        folder.resolve(TlsFolder.NODES_AUTHORITY), folder.resolve(TlsFolder.CLIENTS_AUTHORITY));
    return folder;
  }

  private static KeyPair pair() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder certificate(String name, KeyPair pair) {
    return new JcaX509v3CertificateBuilder(
        new X500Name("CN=Root"),
        BigInteger.valueOf(System.nanoTime()).abs(),
        Date.from(Instant.EPOCH),
        Date.from(Instant.now().plus(Duration.ofDays(100))),
        new X500Name("CN=" + name),
        pair.getPublic());
  }

  private X509CertificateHolder signed(X509v3CertificateBuilder certificate) throws Exception {
    return certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(ca.getPrivate()));
  }

  private static void write(Path file, Object content) throws Exception {
    try (Writer text = Files.newBufferedWriter(file);
        JcaPEMWriter pem = new JcaPEMWriter(text)) {
      pem.writeObject(content);
    }
  }
}
