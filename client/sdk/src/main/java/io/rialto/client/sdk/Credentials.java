package io.rialto.client.sdk;

import io.rialto.proto.shape.SecretText;

/**
 * Who a client is: somebody who has logged in, somebody whom it logs in itself, or nobody.
 *
 * @param token of a log-in; empty for none
 * @param user whom the client logs in, anew whenever that is needed; empty for nobody
 * @param password of that user; empty if a certificate in the folder of {@link
 *     ClientOptions#withTls} is shown instead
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

  /** Without the secrets: whoever has them can act for the user. */
  @Override
  public String toString() {
    if (!user.isEmpty()) {
      return user;
    }
    return token.isEmpty() ? "anonymous" : "a token";
  }
}
