package io.rialto.tls;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in PEM: PKCS #8, PKCS #1 (RSA) and SEC 1 (EC). The JDK reads only the first,
 * which is one of the others in an envelope that names the algorithm (RFC 5208, section 5).
 */
final class PemKeys {
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]*+)-----END ");

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

  /** In a DER length: the low bits count the bytes that follow. */
  private static final int LONG_FORM = 0x80;

  private PemKeys() {}

  /**
   * The first key in the text.
   *
   * @param other the public key that it is expected to go with, which gives the algorithm
   */
  static PrivateKey read(String pem, PublicKey other) throws GeneralSecurityException {
    Matcher block = KEY.matcher(pem);
    if (!block.find()) {
      throw new InvalidKeyException(
          pem.contains("ENCRYPTED")
              ? "the key is encrypted; `openssl pkey` decrypts it"
              : "it holds no private key in PEM (PKCS #8, PKCS #1 or SEC 1)");
    }
    try {
      byte[] der = Base64.getMimeDecoder().decode(block.group(2));
      byte[] pkcs8 =
          block.group(1).isEmpty()
              ? der
              : element(SEQUENCE, VERSION_0, algorithmOf(other), element(OCTET_STRING, der));
      return KeyFactory.getInstance(other.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new InvalidKeyException(
          "the key is damaged, or no " + other.getAlgorithm() + " key as its certificate's", e);
    }
  }

  /** The first element of the SubjectPublicKeyInfo. */
  private static byte[] algorithmOf(PublicKey key) {
    byte[] info = key.getEncoded();
    int start = contentStart(info, 0);
    int content = contentStart(info, start);
    int length = content == start + 2 ? info[start + 1] : 0;
    for (int i = start + 2; i < content; i++) {
      length = (length << Byte.SIZE) | Byte.toUnsignedInt(info[i]);
    }
    return Arrays.copyOfRange(info, start, content + length);
  }

  private static int contentStart(byte[] der, int element) {
    int length = Byte.toUnsignedInt(der[element + 1]);
    return element + 2 + (length < LONG_FORM ? 0 : length - LONG_FORM);
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length >= LONG_FORM) {
      int bytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
      out.write(LONG_FORM | bytes);
      for (int i = bytes - 1; i > 0; i--) {
        out.write(length >>> (i * Byte.SIZE));
      }
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
