package io.rialto.client.sdk;

import io.rialto.proto.shape.SecretText;

/**
 * How a client authenticates: with a token, as a user whom the client logs in, or not at all.
 *
 * @param token a login token or an API key; empty for none
 * @param user the name under which the client logs in, and does so again when its login ends; empty
 *     for none
 * @param password that user's password; empty to log in with the client certificate in the
 *     directory of {@link ClientOptions#withTls}
 */
public record Credentials(String token, String user, String password) {

  static final Credentials NONE = new Credentials("", "", "");

  /**
   * Strips the token of white space and byte order marks. The password stays exact.
   *
   * @throws IllegalArgumentException if a header cannot hold the token
   */
  public Credentials {
    token = SecretText.checkedToken(token);
  }

  boolean areNone() {
    return token.isEmpty() && user.isEmpty();
  }

  /** Omits the token and the password, so the result is safe to log. */
  @Override
  public String toString() {
    if (!user.isEmpty()) {
      return user;
    }
    return token.isEmpty() ? "anonymous" : "a token";
  }
}
