package io.rialto.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The CA certificates of one file. They judge a chain as a TLS handshake does. */
final class Authorities {

  /** The key exchange, as TLS 1.3 names it to a trust manager. */
  private static final String KEY_EXCHANGE = "UNKNOWN";

  private final List<X509Certificate> certificates;
  private final X509TrustManager trust;

  Authorities(X509Certificate... certificates) throws GeneralSecurityException, IOException {
    this.certificates = List.of(certificates);
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (int i = 0; i < certificates.length; i++) {
      store.setCertificateEntry("ca-" + i, certificates[i]);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    trust = (X509TrustManager) factory.getTrustManagers()[0];
  }

  List<X509Certificate> certificates() {
    return certificates;
  }

  void checkServer(X509Certificate[] chain) throws CertificateException {
    trust.checkServerTrusted(chain, KEY_EXCHANGE);
  }

  boolean acceptsServer(X509Certificate[] chain) {
    try {
      checkServer(chain);
      return true;
    } catch (CertificateException refused) {
      return false;
    }
  }

  /**
   * Whether one of these CAs is, or has signed, any of the certificates. It builds no path, so a
   * peer cannot change the answer by reordering or padding its chain.
   */
  boolean issuedAny(List<X509Certificate> others) {
    return certificates.stream()
        .anyMatch(ca -> others.stream().anyMatch(other -> isOrSigned(ca, other)));
  }

  private static boolean isOrSigned(X509Certificate ca, X509Certificate other) {
    if (ca.getPublicKey().equals(other.getPublicKey())) {
      return true;
    }
    if (!ca.getSubjectX500Principal().equals(other.getIssuerX500Principal())) {
      return false;
    }
    try {
      other.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException anotherKey) {
      return false;
    }
  }

  boolean acceptsClient(X509Certificate[] chain) {
    if (certificates.isEmpty()) {
      return false;
    }
    try {
      trust.checkClientTrusted(chain, KEY_EXCHANGE);
      return true;
    } catch (CertificateException refused) {
      return false;
    }
  }

  /** The earliest expiry in the chain and of its CA, which OpenSSL checks though Java does not. */
  Instant endOf(X509Certificate[] chain) {
    X509Certificate last = chain[chain.length - 1];
    Stream<X509Certificate> issuer =
        certificates.stream()
            .filter(ca -> ca.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
            .max(Comparator.comparing(X509Certificate::getNotAfter))
            .stream();
    return earliestEnd(Stream.concat(Stream.of(chain), issuer));
  }

  static Instant earliestEnd(Stream<X509Certificate> certificates) {
    return certificates
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
