package io.rialto.admin.certificates;

import io.grpc.util.CertificateUtils;
import io.rialto.client.cli.OutputFile;
import io.rialto.files.DurableFiles;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Makes what {@link TlsFolder} reads. */
public final class CertificateMaker {

  private static final Duration AUTHORITY_LIFE = Duration.ofDays(3_650);
  private static final Duration LEAF_LIFE = Duration.ofDays(365);

  /** Clocks differ. */
  private static final Duration BEGIN_BEFORE = Duration.ofHours(1);

  private static final String NODES = "Rialto nodes";
  private static final String CLIENTS = "Rialto clients";
  private static final String CONSOLE = "Rialto console";
  private static final int NAME_SUFFIX_BYTES = 6;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path folder;

  private CertificateMaker(Path folder) {
    this.folder = folder;
  }

  /** An authority, and the key with which it signs. */
  private record Authority(X509Certificate certificate, PrivateKey key) {
    /** Without the key, which some providers print in full. */
    @Override
    public String toString() {
      return certificate.getSubjectX500Principal().getName();
    }
  }

  /**
   * Makes a certificate for nodes and quote proxies, good for a year, and the two authorities
   * unless they are there.
   *
   * @param hosts the names and addresses under which nodes and quote proxies are called
   * @throws IOException whose message is fit for users
   */
  public static void make(Path folder, Collection<String> hosts) throws IOException {
    make(folder, hosts, LEAF_LIFE);
  }

  /**
   * @param life from an hour ago on
   */
  static void make(Path folder, Collection<String> hosts, Duration life) throws IOException {
    CertificateMaker maker = new CertificateMaker(folder);
    try {
      maker.requireOwnNode();
      Authority nodes = maker.authority(TlsFolder.NODES_AUTHORITY, NODES);
      maker.authority(TlsFolder.CLIENTS_AUTHORITY, CLIENTS);
      maker.node(nodes, hosts, life);
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw failed(e);
    }
  }

  /**
   * The names and addresses of the certificate for nodes that is there; none if there is none.
   *
   * @throws IOException whose message is fit for users
   */
  static List<String> hosts(Path folder) throws IOException {
    return hostsOf(folder.resolve(TlsFolder.NODE));
  }

  static List<String> hostsOf(Path there) throws IOException {
    if (!Files.exists(there)) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(there)) {
      return Stream.ofNullable(
              CertificateUtils.getX509Certificates(in)[0].getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .map(name -> name.get(1).toString())
          .toList();
    } catch (GeneralSecurityException e) {
      throw new IOException(there + " cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * Makes a certificate for a client, good for a year, in a folder of its own with all that the
   * client needs.
   *
   * @param user who can log in with it
   * @return that folder
   * @throws IOException whose message is fit for users
   */
  public static Path makeClient(Path folder, String user) throws IOException {
    CertificateMaker maker = new CertificateMaker(folder);
    Path own = folder.resolve("client-" + user.replaceAll("[^A-Za-z0-9._-]", "_"));
    try {
      Authority nodes = maker.authority(TlsFolder.NODES_AUTHORITY, NODES);
      Authority clients = maker.authority(TlsFolder.CLIENTS_AUTHORITY, CLIENTS);
      OwnPairs.require(
          own.resolve(TlsFolder.CLIENT),
          own.resolve(TlsFolder.CLIENT_KEY),
          old ->
              isIssuedBy(CLIENTS, old)
                  || old.getIssuerX500Principal()
                      .equals(clients.certificate().getSubjectX500Principal()));
      KeyPair pair = pair();
      X500Name subject = new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, user).build();
      X509v3CertificateBuilder made =
          leaf(clients, subject, pair, LEAF_LIFE, KeyPurposeId.id_kp_clientAuth);
      write(own.resolve(TlsFolder.CLIENT_KEY), pair.getPrivate());
      write(own.resolve(TlsFolder.CLIENT), signed(made, clients.key()));
      write(own.resolve(TlsFolder.NODES_AUTHORITY), nodes.certificate());
      return own;
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw failed(e);
    }
  }

  /**
   * Makes what a console shows to browsers, good for a year. It is its own authority: whoever has
   * it is neither a node nor a client.
   *
   * @param hosts the names and addresses by which browsers reach the console
   * @throws IOException whose message is fit for users
   */
  public static void makeForConsole(Path folder, Collection<String> hosts) throws IOException {
    try {
      OwnPairs.require(
          folder.resolve(TlsFolder.CONSOLE),
          folder.resolve(TlsFolder.CONSOLE_KEY),
          old -> isIssuedBy(CONSOLE, old));
      KeyPair pair = pair();
      X500Name own = uniqueName(CONSOLE);
      X509v3CertificateBuilder made = builder(own, own, pair, LEAF_LIFE);
      made.addExtension(
          Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
      made.addExtension(Extension.subjectAlternativeName, false, names(hosts));
      write(folder.resolve(TlsFolder.CONSOLE_KEY), pair.getPrivate());
      write(folder.resolve(TlsFolder.CONSOLE), signed(made, pair.getPrivate()));
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw failed(e);
    }
  }

  /** Issues the nodes' certificate again for the same hosts, which takes only their CA's key. */
  static void renewNode(Path folder) throws IOException {
    CertificateMaker maker = new CertificateMaker(folder);
    try {
      maker.requireOwnNode();
      maker.node(maker.authority(TlsFolder.NODES_AUTHORITY, NODES), hosts(folder), LEAF_LIFE);
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw failed(e);
    }
  }

  /** Nobody would accept what an expired CA signs. */
  static void requireUnexpired(Path ca, Instant end, Instant now) throws IOException {
    if (end.isBefore(now)) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "the CA %s expired on %s: move %s away, run ./rialto certs %s, and give clients the new CA",
              ca,
              end,
              ca.getParent(),
              ca.getParent()));
    }
  }

  private void requireOwnNode() throws IOException {
    OwnPairs.require(
        folder.resolve(TlsFolder.NODE),
        folder.resolve(TlsFolder.NODE_KEY),
        old -> old.getSubjectX500Principal().getName().equals("CN=Rialto node"));
  }

  /** OpenSSL tries only the first CA of a name, so two in one file must have different names. */
  private static X500Name uniqueName(String kind) {
    byte[] suffix = new byte[NAME_SUFFIX_BYTES];
    RANDOM.nextBytes(suffix);
    return new X500Name("CN=" + kind + " " + HexFormat.of().formatHex(suffix));
  }

  /** The names of releases up to 0.4.0 have no suffix. */
  private static boolean isIssuedBy(String kind, X509Certificate certificate) {
    return certificate.getIssuerX500Principal().getName().matches("CN=" + kind + "( [0-9a-f]+)?");
  }

  private static IOException failed(Exception why) {
    return new IOException("no certificate could be made: " + why.getMessage(), why);
  }

  private Authority authority(String name, String subject)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    Path certificate = folder.resolve(name);
    Path key = folder.resolve(name.replace(".crt", ".key"));
    if (Files.exists(certificate) && Files.exists(key)) {
      try (InputStream ofCertificate = Files.newInputStream(certificate);
          InputStream ofKey = Files.newInputStream(key)) {
        X509Certificate ca = CertificateUtils.getX509Certificates(ofCertificate)[0];
        requireUnexpired(certificate, ca.getNotAfter().toInstant(), Instant.now());
        return new Authority(ca, CertificateUtils.getPrivateKey(ofKey));
      }
    }
    if (Files.exists(certificate)) {
      throw new IOException(
          key + " is missing: issue certificates on the host that has the CAs' private keys");
    }
    if (Files.exists(key)) {
      throw new IOException(
          certificate
              + " is not there, and a new CA would replace "
              + key
              + ": put the certificate back, or use another folder");
    }
    KeyPair pair = pair();
    X500Name own = uniqueName(subject);
    X509v3CertificateBuilder made = builder(own, own, pair, AUTHORITY_LIFE);
    made.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    made.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
    Authority authority = new Authority(signed(made, pair.getPrivate()), pair.getPrivate());
    write(key, authority.key());
    write(certificate, authority.certificate());
    return authority;
  }

  private void node(Authority nodes, Collection<String> hosts, Duration life)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    KeyPair pair = pair();
    X509v3CertificateBuilder made =
        leaf(
            nodes,
            new X500Name("CN=Rialto node"),
            pair,
            life,
            KeyPurposeId.id_kp_serverAuth,
            KeyPurposeId.id_kp_clientAuth);
    made.addExtension(Extension.subjectAlternativeName, false, names(hosts));
    write(folder.resolve(TlsFolder.NODE_KEY), pair.getPrivate());
    write(folder.resolve(TlsFolder.NODE), signed(made, nodes.key()));
  }

  /** What an authority is to sign that signs nothing itself. */
  private static X509v3CertificateBuilder leaf(
      Authority authority, X500Name subject, KeyPair pair, Duration life, KeyPurposeId... purposes)
      throws IOException, GeneralSecurityException {
    X500Name issuer =
        X500Name.getInstance(authority.certificate().getSubjectX500Principal().getEncoded());
    X509v3CertificateBuilder made = builder(issuer, subject, pair, life);
    SubjectKeyIdentifier issuerKey =
        SubjectKeyIdentifier.fromExtensions(
            new JcaX509CertificateHolder(authority.certificate()).getExtensions());
    if (issuerKey != null) {
      made.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new AuthorityKeyIdentifier(issuerKey.getKeyIdentifier()));
    }
    made.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    made.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    return made;
  }

  private static GeneralNames names(Collection<String> hosts) {
    return new GeneralNames(hosts.stream().map(CertificateMaker::name).toArray(GeneralName[]::new));
  }

  private static GeneralName name(String host) {
    boolean isAddress = host.contains(":") || host.matches("[0-9.]+");
    return new GeneralName(
        isAddress ? GeneralName.iPAddress : GeneralName.dNSName,
        host.replace("[", "").replace("]", ""));
  }

  private static KeyPair pair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder builder(
      X500Name issuer, X500Name subject, KeyPair pair, Duration life)
      throws IOException, GeneralSecurityException {
    Instant begin = Instant.now().minus(BEGIN_BEFORE);
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(127, RANDOM),
            Date.from(begin),
            Date.from(begin.plus(life)),
            subject,
            pair.getPublic())
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
  }

  private static X509Certificate signed(X509v3CertificateBuilder made, PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(made.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }

  private static void write(Path file, X509Certificate certificate)
      throws IOException, GeneralSecurityException {
    OutputFile.write(file, pem("CERTIFICATE", certificate.getEncoded()));
  }

  private static void write(Path file, PrivateKey key) throws IOException {
    DurableFiles.writePrivate(file, pem("PRIVATE KEY", key.getEncoded()));
  }

  private static String pem(String kind, byte[] content) {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n";
  }
}
