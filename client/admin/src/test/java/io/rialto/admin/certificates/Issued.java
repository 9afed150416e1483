package io.rialto.admin.certificates;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate of a company's PKI, with its key. It is valid for the 400 days before its end. */
record Issued(X509CertificateHolder certificate, KeyPair pair) {

  static Issued root() throws Exception {
    KeyPair pair = pair("EC");
    X500Name name = new X500Name("CN=Root");
    return signed(asAuthority(builder(name, name, pair, 300)), pair, pair);
  }

  Issued intermediate(int endsInDays) throws Exception {
    return intermediate("Intermediate", endsInDays);
  }

  Issued intermediate(String commonName, int endsInDays) throws Exception {
    KeyPair own = pair("EC");
    X500Name name = new X500Name("CN=" + commonName);
    return signed(asAuthority(builder(certificate.getSubject(), name, own, endsInDays)), own, pair);
  }

  /** The hosts are separated by spaces. */
  Issued leaf(String algorithm, int endsInDays, String hosts, KeyPurposeId... usages)
      throws Exception {
    KeyPair own = pair(algorithm);
    GeneralName[] names =
        Stream.of(hosts.split(" ", -1))
            .map(
                host ->
                    new GeneralName(
                        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName,
                        host))
            .toArray(GeneralName[]::new);
    X509v3CertificateBuilder made =
        builder(certificate.getSubject(), new X500Name("CN=node"), own, endsInDays)
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages))
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    return signed(made, own, pair);
  }

  /** With a common name and no host. Without usages it is good for all. */
  Issued named(String name, KeyPurposeId... usages) throws Exception {
    KeyPair own = pair("EC");
    X509v3CertificateBuilder made =
        builder(certificate.getSubject(), new X500Name("CN=" + name), own, 100);
    if (usages.length > 0) {
      made.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages));
    }
    return signed(made, own, pair);
  }

  Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  String pem() throws IOException {
    return pemOf(certificate);
  }

  /** PKCS #1 for RSA, SEC 1 for EC. */
  String keyPem() throws IOException {
    return pemOf(pair.getPrivate());
  }

  private static String pemOf(Object content) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter out = new JcaPEMWriter(text)) {
      out.writeObject(content);
    }
    return text.toString();
  }

  private static KeyPair pair(String algorithm) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("EC") ? 256 : 2048);
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, KeyPair pair, int endsInDays) {
    Instant end = Instant.now().plus(Duration.ofDays(endsInDays));
    return new JcaX509v3CertificateBuilder(
        issuer,
        BigInteger.valueOf(System.nanoTime()).abs(),
        Date.from(end.minus(Duration.ofDays(400))),
        Date.from(end),
        subject,
        pair.getPublic());
  }

  private static X509v3CertificateBuilder asAuthority(X509v3CertificateBuilder made)
      throws IOException {
    return made.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
  }

  private static Issued signed(X509v3CertificateBuilder made, KeyPair own, KeyPair issuer)
      throws OperatorCreationException {
    return new Issued(
        made.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate())), own);
  }
}
