package io.rialto.quoteproxy.http;

import io.rialto.proto.trading.RejectionDetail;
import io.rialto.quoteproxy.Limits;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The HTTP price sources: two presets with their free plans' budgets, and the generic form. */
public enum Provider {
  FINNHUB("finnhub", "FINNHUB_API_KEY", 60, 0),
  TWELVE_DATA("twelvedata", "TWELVE_DATA_API_KEY TWELVEDATA_API_KEY", 8, 800),
  GENERIC("http", "PRICES_API_KEY", 60, 0);

  /** Other one-letter suffixes, such as .L, .T, .V and .F, name exchanges. */
  private static final Pattern US_LISTING = Pattern.compile("[^.:/^]+(\\.[A-E])?");

  private static final Set<String> US_INDEXES =
      Set.of("^DJI", "^GSPC", "^IXIC", "^NDX", "^RUT", "^SPX");

  private final String word;
  private final String keyVariables;
  private final int perMinute;
  private final int perDay;

  Provider(String word, String keyVariables, int perMinute, int perDay) {
    this.word = word;
    this.keyVariables = keyVariables;
    this.perMinute = perMinute;
    this.perDay = perDay;
  }

  /** The provider that {@code --prices} names, in either case and with or without a hyphen. */
  public static Optional<Provider> named(String word) {
    return Arrays.stream(values())
        .filter(provider -> provider.word.equalsIgnoreCase(word.replace("-", "")))
        .findFirst();
  }

  /** Its name on the command line, in the status and in a quote's cryptokey. */
  public String word() {
    return word;
  }

  /** The environment variables that may hold its key, the documented one first. */
  public List<String> keyVariables() {
    return List.of(keyVariables.split(" "));
  }

  /** Requests in a second at most, whatever the plan. */
  public int perSecond() {
    return this == FINNHUB ? Limits.FINNHUB_PER_SECOND_MAX : Limits.HITS_PER_SECOND_MAX;
  }

  /** The default budget for a minute. */
  public int perMinute() {
    return perMinute;
  }

  /** The default budget for a day; 0 for no limit. */
  public int perDay() {
    return perDay;
  }

  /**
   * Why a symbol is rejected without a request. Finnhub's replies name no currency, so only the
   * symbol can show that a price is in dollars.
   */
  Optional<RejectionDetail> rejection(String symbol) {
    boolean isDoubtful =
        this == FINNHUB && !US_LISTING.matcher(symbol).matches() && !US_INDEXES.contains(symbol);
    return isDoubtful ? Optional.of(RejectionDetail.FOREIGN_CURRENCY) : Optional.empty();
  }
}
