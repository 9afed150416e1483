package io.rialto.client.console.web;

import io.rialto.proto.shape.SecretText;
import org.eclipse.jetty.server.Request;

/**
 * What nodes are shown for a request without a token. Showing nothing makes the visitor an
 * administrator as soon as authentication is disabled, which the console learns only later.
 */
public final class MissingToken {
  private static final String FORBIDDEN = MissingToken.class.getName();

  private MissingToken() {}

  /** Has the nodes refuse this request if it has no token, whatever they would allow. */
  public static void forbid(Request request) {
    request.setAttribute(FORBIDDEN, true);
  }

  /** What stands for the request's token if it has none. */
  public static String of(Request request) {
    return request.getAttribute(FORBIDDEN) == null ? "" : SecretText.NO_LOGIN;
  }
}
