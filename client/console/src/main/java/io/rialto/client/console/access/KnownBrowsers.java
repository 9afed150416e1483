package io.rialto.client.console.access;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.proto.shape.CommandShape;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Device tokens, by which a browser proves that it has logged in to an account before. They are
 * signed, so no console keeps a list. A device token logs nobody in.
 *
 * @param signature of a text, with a secret of this cluster's consoles
 */
public record KnownBrowsers(UnaryOperator<String> signature) {

  String issue(String user, long nowMillis) {
    return token(
        user, Long.toString(nowMillis + TimeUnit.DAYS.toMillis(ConsoleLimits.DEVICE_TOKEN_DAYS)));
  }

  boolean isValid(String token, String user, long nowMillis) {
    String endMillis = token.substring(0, Math.max(0, token.indexOf('.')));
    return CommandShape.checkUser(user).isEmpty()
        && endMillis.matches("[0-9]{1,18}")
        && nowMillis <= Long.parseLong(endMillis)
        && MessageDigest.isEqual(
            token(user, endMillis).getBytes(StandardCharsets.UTF_8),
            token.getBytes(StandardCharsets.UTF_8));
  }

  private String token(String user, String endMillis) {
    return endMillis + "." + signature.apply(endMillis + " " + user.toLowerCase(Locale.ROOT));
  }
}
