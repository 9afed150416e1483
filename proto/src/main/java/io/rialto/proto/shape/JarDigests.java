package io.rialto.proto.shape;

import java.util.Locale;
import java.util.regex.Pattern;

/** How an operator names a jar: by its SHA-256 in hex, of which messages show 12 digits. */
public final class JarDigests {
  private static final Pattern FORM = Pattern.compile("\\p{XDigit}{12,64}");

  private JarDigests() {}

  /** Returns the text; throws {@link IllegalArgumentException} if it can name no jar. */
  public static String require(String given) {
    if (!FORM.matcher(given).matches()) {
      throw new IllegalArgumentException(
          Shown.of(given) + " is not the first 12 to 64 hex digits of a jar's SHA-256");
    }
    return given;
  }

  /** False also for a text that can name no jar, such as an empty one. */
  public static boolean names(String given, String digest) {
    return FORM.matcher(given).matches() && digest.startsWith(given.toLowerCase(Locale.ROOT));
  }
}
