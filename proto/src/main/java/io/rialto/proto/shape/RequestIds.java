package io.rialto.proto.shape;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Request ids: those of idempotency keys, and dated ones, which a cluster keeps for a short time
 * only (see trading.proto).
 */
public final class RequestIds {
  /**
   * The {@code Reply.reason} of {@code UNKNOWN_OUTCOME} for a dated id that the cluster may have
   * forgotten. Clients do not retry it.
   */
  public static final String TOO_OLD = "REQUEST_ID_TOO_OLD";

  private static final int DATE_DIGITS = 13;
  private static final Pattern KEY = Pattern.compile("[ -~]{1,255}");

  private RequestIds() {}

  /** Whether a text can be an idempotency key: 1 to 255 printable ASCII characters. */
  public static boolean isKey(String text) {
    return KEY.matcher(text).matches();
  }

  /**
   * The id of an idempotency key: the same at every node and gateway, and in every release. Nodes
   * keep the ids of different logins apart; the account does so where authentication is disabled.
   */
  public static String ofKey(String account, String key) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256")
              .digest((account + "\n" + key).getBytes(StandardCharsets.UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** A new id, made at about this log time. */
  public static String dated(long logTimeMillis) {
    String date = Long.toString(Math.max(0, logTimeMillis));
    UUID random = UUID.randomUUID();
    return "rialto-t"
        + "0".repeat(Math.max(0, DATE_DIGITS - date.length()))
        + date
        + "-"
        + HexFormat.of().toHexDigits(random.getMostSignificantBits())
        + HexFormat.of().toHexDigits(random.getLeastSignificantBits());
  }
}
