package io.rialto.proto.shape;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells which symbols name the same stock. Halts and splits are keyed by this, so a change needs a
 * new storage format.
 */
public final class SymbolSpelling {
  private static final String EXCHANGES =
      "(?:US|NASDAQ|NYSE|AMEX|ARCA|NYSEARCA|BATS|CBOE|IEX|OTC"
          + "|XNAS|XNGS|XNMS|XNCM|XNYS|XASE|ARCX|IEXG)";
  private static final Pattern SEPARATORS = Pattern.compile("[.:/-]+");
  private static final Pattern PREFIX = Pattern.compile("^" + EXCHANGES + "\\.");
  private static final Pattern SUFFIX = Pattern.compile("(?:\\." + EXCHANGES + ")*\\.?$");

  /** Two stocks have the name of an exchange, so after a prefix they are no suffix. */
  private static final Pattern NAMED_LIKE_AN_EXCHANGE =
      Pattern.compile("^(?!CBOE|IEX)" + EXCHANGES + "\\.(CBOE|IEX)" + SUFFIX.pattern());

  private SymbolSpelling() {}

  /**
   * {@code BRK.B} for {@code brk-b}, {@code BRK/B}, {@code BRK.B:NYSE} and {@code NYSE:BRK.B}. A
   * separator is never dropped between two names, because {@code BAC-K} is not {@code BACK}.
   */
  public static String canonical(String symbol) {
    if (isPlain(symbol)) {
      return symbol;
    }
    String dotted = SEPARATORS.matcher(symbol.toUpperCase(Locale.ROOT)).replaceAll(".");
    if (dotted.indexOf('.') < 0) {
      return dotted;
    }
    Matcher named = NAMED_LIKE_AN_EXCHANGE.matcher(dotted);
    if (named.matches()) {
      return named.group(1);
    }
    String bare = PREFIX.matcher(SUFFIX.matcher(dotted).replaceFirst("")).replaceFirst("");
    return bare.equals(dotted) ? bare : canonical(bare);
  }

  /** Most symbols are, and every command asks. */
  private static boolean isPlain(String symbol) {
    for (int at = 0; at < symbol.length(); at++) {
      if (symbol.charAt(at) < 'A' || symbol.charAt(at) > 'Z') {
        return false;
      }
    }
    return true;
  }
}
