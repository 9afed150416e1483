package io.rialto.proto.shape;

/**
 * Tokens, API keys and one-time codes as they come out of files and variables. It is not for
 * passwords, which stay exact. A token is checked before gRPC sees it, because gRPC logs a header
 * that it cannot send.
 */
public final class SecretText {

  private static final char BYTE_ORDER_MARK = 0xfeff;

  /** Half of the 8 KiB that gRPC allows for all headers of a call. */
  private static final int TOKEN_CHARS_MAX = 4096;

  /** Every node refuses it. An empty token would instead make the call an anonymous one. */
  private static final String MALFORMED_TOKEN = "malformed";

  /**
   * Stands for a caller without a login, who must not become an administrator if authentication is
   * disabled. Every release refuses it with NOT_LOGGED_IN.
   */
  public static final String NO_LOGIN = "no-login";

  private SecretText() {}

  /** Without the white space and byte order marks around it. */
  public static String stripped(String secret) {
    int start = 0;
    int end = secret.length();
    while (start < end && isPadding(secret.charAt(start))) {
      start++;
    }
    while (start < end && isPadding(secret.charAt(end - 1))) {
      end--;
    }
    return secret.substring(start, end);
  }

  /**
   * The stripped token.
   *
   * @throws IllegalArgumentException if a header cannot hold it; the message does not quote it
   */
  public static String checkedToken(String given) {
    String token = stripped(given);
    if (!fitsHeader(token)) {
      throw new IllegalArgumentException(
          "a token or API key is one line of at most "
              + TOKEN_CHARS_MAX
              + " printable ASCII characters");
    }
    return token;
  }

  /**
   * A remote caller's token, stripped. One that a header cannot hold is replaced by one that nodes
   * refuse, so that the call ends as any failed login does.
   */
  public static String forwardedToken(String given) {
    String token = stripped(given);
    return fitsHeader(token) ? token : MALFORMED_TOKEN;
  }

  private static boolean isPadding(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == BYTE_ORDER_MARK;
  }

  private static boolean fitsHeader(String token) {
    return token.length() <= TOKEN_CHARS_MAX && token.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
