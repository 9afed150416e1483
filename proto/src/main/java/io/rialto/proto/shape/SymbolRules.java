package io.rialto.proto.shape;

import java.util.Locale;
import java.util.Optional;

/**
 * Which stock symbols a cluster accepts. Every symbol of {@link #COURSE} is one of {@link
 * #EXCHANGE} too, so a client that does not know the cluster's setting checks the latter.
 */
public enum SymbolRules {
  /** 1 to 3 ASCII letters. */
  COURSE("1 to " + ShapeLimits.SYMBOL_LENGTH_MAX + " ASCII letters"),

  /** Tickers such as {@code AAPL}, {@code BRK.B}, {@code BTC/USD} and {@code ^DJI}. */
  EXCHANGE(
      "1 to "
          + ShapeLimits.EXCHANGE_SYMBOL_LENGTH_MAX
          + " ASCII letters, digits and . - : / ^ &, beginning with a letter, a digit or ^");

  private static final String PUNCTUATION = ".-:/^&";

  private final String rule;

  SymbolRules(String rule) {
    this.rule = rule;
  }

  /** Whether the symbol is valid, in either case. */
  public boolean accepts(String symbol) {
    int lengthMax =
        this == COURSE ? ShapeLimits.SYMBOL_LENGTH_MAX : ShapeLimits.EXCHANGE_SYMBOL_LENGTH_MAX;
    if (symbol.isEmpty() || symbol.length() > lengthMax) {
      return false;
    }
    for (int place = 0; place < symbol.length(); place++) {
      if (!allows(symbol.charAt(place), place)) {
        return false;
      }
    }
    return true;
  }

  /** What is wrong with the symbol, in words for the sender; empty if nothing. */
  public Optional<String> check(String symbol) {
    return accepts(symbol)
        ? Optional.empty()
        : Optional.of("symbol " + Shown.of(symbol) + " is not " + rule);
  }

  /** Adds the remedy to the fault of a symbol that only {@link #EXCHANGE} accepts. */
  public static String withSwitchAdvice(String fault) {
    return fault + "; an operator can allow tickers with ./rialto cluster symbols exchange";
  }

  /** The name on command lines and in JSON: {@code course} or {@code exchange}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The rules of that name, in either case; throws {@link IllegalArgumentException} if none. */
  public static SymbolRules named(String word) {
    for (SymbolRules rules : values()) {
      if (rules.name().equalsIgnoreCase(word)) {
        return rules;
      }
    }
    throw new IllegalArgumentException(Shown.of(word) + " is neither course nor exchange");
  }

  private boolean allows(char c, int place) {
    if ((c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z')) {
      return true;
    }
    return this == EXCHANGE
        && ((c >= '0' && c <= '9') || (place == 0 ? c == '^' : PUNCTUATION.indexOf(c) >= 0));
  }
}
