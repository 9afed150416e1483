package io.rialto.node.access;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * What a log-in is shown by. Opaque to clients; it says in which life of the cluster and at which
 * log index it was made, so that a node that is behind can wait for it, and one from another life
 * is told apart from a wrong one.
 */
public record Token(long life, long logIndex, ByteString secret, String user) {

  private static final String PREFIX = "rialto_";
  private static final int SECRET_BYTES = 32;
  private static final int HEAD_BYTES = 2 * Long.BYTES + SECRET_BYTES;
  private static final int TEXT_LENGTH_MAX = 256;

  /** What nobody guesses: 256 bits. */
  public static byte[] newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    return secret;
  }

  /** Reads a token; throws {@link IllegalArgumentException} if it is none. */
  public static Token parse(String text) {
    if (!text.startsWith(PREFIX) || text.length() > TEXT_LENGTH_MAX) {
      throw new IllegalArgumentException("a token begins with " + PREFIX);
    }
    ByteBuffer bytes =
        ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(PREFIX.length())));
    if (bytes.remaining() <= HEAD_BYTES) {
      throw new IllegalArgumentException("the token is truncated");
    }
    long life = bytes.getLong();
    long logIndex = bytes.getLong();
    byte[] secret = new byte[SECRET_BYTES];
    bytes.get(secret);
    return new Token(
        life,
        logIndex,
        ByteString.copyFrom(secret),
        StandardCharsets.UTF_8.decode(bytes).toString());
  }

  /** As it is given to a client. */
  public String text() {
    byte[] name = user.getBytes(StandardCharsets.UTF_8);
    byte[] bytes =
        ByteBuffer.allocate(HEAD_BYTES + name.length)
            .putLong(life)
            .putLong(logIndex)
            .put(secret.toByteArray())
            .put(name)
            .array();
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Without the secret. */
  @Override
  public String toString() {
    return "a token of " + user + " from log index " + logIndex;
  }

  /** How the state knows the secret. */
  public String secretHash() {
    return sha256(secret.toByteArray());
  }

  /** In hex. */
  public static String sha256(byte[] secret) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(secret));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
