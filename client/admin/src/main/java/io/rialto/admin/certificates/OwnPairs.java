package io.rialto.admin.certificates;

import io.grpc.util.CertificateUtils;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;

/** A renewal replaces a certificate and its key only if Rialto made them: a key may exist once. */
final class OwnPairs {

  private OwnPairs() {}

  /**
   * Returns if neither file exists, or if the certificate is ours and no other key lies beside it.
   *
   * @throws IOException whose message is fit for users
   */
  static void require(Path certificate, Path key, Predicate<X509Certificate> isOurs)
      throws IOException {
    if (!Files.exists(certificate)) {
      if (Files.exists(key)) {
        throw foreign(key, null);
      }
      return;
    }
    X509Certificate old;
    try (InputStream in = Files.newInputStream(certificate)) {
      X509Certificate[] chain = CertificateUtils.getX509Certificates(in);
      if (chain.length == 0 || !isOurs.test(chain[0])) {
        throw foreign(certificate, null);
      }
      old = chain[0];
    } catch (GeneralSecurityException e) {
      throw foreign(certificate, e);
    }
    if (Files.exists(key)) {
      requireKeyOf(old, key);
    }
  }

  private static void requireKeyOf(X509Certificate certificate, Path key) throws IOException {
    try (InputStream in = Files.newInputStream(key)) {
      PrivateKey old = CertificateUtils.getPrivateKey(in);
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(old);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      if (!signature.verify(signed)) {
        throw foreign(key, null);
      }
    } catch (GeneralSecurityException e) {
      throw foreign(key, e);
    }
  }

  private static IOException foreign(Path file, Exception why) {
    return new IOException(
        file
            + " would be replaced, and nothing shows that `rialto certs` made it: move it away, or"
            + " use another folder",
        why);
  }
}
