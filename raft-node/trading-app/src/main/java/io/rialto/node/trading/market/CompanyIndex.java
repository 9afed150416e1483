package io.rialto.node.trading.market;

import io.rialto.proto.calls.Company;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shipped companies and those of a provider's list, by symbol and by name. A search compares
 * the text with every name, which is fast enough for the largest list. Immutable.
 */
public final class CompanyIndex {
  public static final CompanyIndex SHIPPED = new CompanyIndex("", 0, List.of());

  /** With one error, a shorter text is like too many tickers. */
  private static final int NEAR_TICKER_LENGTH_MIN = 3;

  /** One or two letters begin too many names to mean one. */
  private static final int NAME_LENGTH_MIN = 3;

  /** A shorter text that is one error away from a name is more likely an unlisted symbol. */
  private static final int NEAR_NAME_LENGTH_MIN = 5;

  /** How a text fits a company, with its rank for a shipped one and for a provider's; 0 is best. */
  private enum Fit {
    TICKER(0, 2),
    NAME(1, 3),
    NAME_BEGINS(4, 9),
    TICKER_BEGINS(5, 10),
    /** A later word begins so, or another name such as a brand. */
    WORD_BEGINS(6, 11),
    NEARLY_NAME(7, 13),
    NEARLY_TICKER(8, 15),
    NEARLY_BEGINS(12, 14),
    NONE(16, 16);

    private final int shippedRank;
    private final int providersRank;

    Fit(int shippedRank, int providersRank) {
      this.shippedRank = shippedRank;
      this.providersRank = providersRank;
    }
  }

  /**
   * @param stock the canonical spelling of its symbol
   */
  private record Entry(
      Company company, String stock, SearchKey ticker, SearchKey name, List<SearchKey> otherNames) {
    static Entry of(Company company, Stream<String> otherNames) {
      return new Entry(
          company,
          SymbolSpelling.canonical(company.getSymbol()),
          SearchKey.of(company.getSymbol()),
          SearchKey.of(company.getName()),
          otherNames.map(SearchKey::of).toList());
    }

    boolean isShipped() {
      return !company.getSector().isEmpty();
    }

    int rankOf(Fit fit) {
      return isShipped() ? fit.shippedRank : fit.providersRank;
    }

    int rank(String typed) {
      int best = Math.min(rankOf(fitOfTicker(typed)), rankOf(fit(name, typed, Fit.NAME_BEGINS)));
      for (int other = 0; other < otherNames.size(); other++) {
        best = Math.min(best, rankOf(fit(otherNames.get(other), typed, Fit.WORD_BEGINS)));
      }
      return best;
    }

    boolean isNamed(String typed) {
      return Stream.concat(Stream.of(name), otherNames.stream())
          .anyMatch(
              each ->
                  switch (each.match(typed)) {
                    case WHOLE, BEGINNING, LATER_WORD -> typed.length() >= NAME_LENGTH_MIN;
                    case NEARLY_WHOLE, NEARLY_PART -> typed.length() >= NEAR_NAME_LENGTH_MIN;
                    case NONE -> false;
                  });
    }

    /** Without its punctuation, a ticker is as good as a name: BRKB may be another stock. */
    private Fit fitOfTicker(String typed) {
      return switch (ticker.match(typed)) {
        case WHOLE -> Fit.NAME;
        case BEGINNING -> Fit.TICKER_BEGINS;
        case NEARLY_WHOLE ->
            typed.length() >= NEAR_TICKER_LENGTH_MIN ? Fit.NEARLY_TICKER : Fit.NONE;
        case LATER_WORD, NEARLY_PART, NONE -> Fit.NONE;
      };
    }

    private static Fit fit(SearchKey name, String typed, Fit ofBeginning) {
      return switch (name.match(typed)) {
        case WHOLE -> Fit.NAME;
        case BEGINNING -> ofBeginning;
        case LATER_WORD -> Fit.WORD_BEGINS;
        case NEARLY_WHOLE -> Fit.NEARLY_NAME;
        case NEARLY_PART -> Fit.NEARLY_BEGINS;
        case NONE -> Fit.NONE;
      };
    }
  }

  private final String provider;
  private final long fetchedMillis;
  private final Map<String, Entry> byStock = new LinkedHashMap<>();

  /** In the order that decides between equal ranks: shorter names first. */
  private final List<Entry> entries;

  /** A shipped company keeps its own name, and a search finds the provider's name too. */
  public CompanyIndex(String provider, long fetchedMillis, List<ListedCompany> listed) {
    this.provider = provider;
    this.fetchedMillis = fetchedMillis;
    for (ListedCompany each : listed) {
      Company company =
          Company.newBuilder().setSymbol(each.getSymbol()).setName(each.getName()).build();
      Entry entry = Entry.of(company, Stream.empty());
      byStock.putIfAbsent(entry.stock(), entry);
    }
    ShippedCompanies.ALL.forEach(this::add);
    List<Entry> sorted = new ArrayList<>(byStock.values());
    sorted.sort(
        Comparator.comparingInt((Entry entry) -> entry.name().letters().length())
            .thenComparing(Entry::stock));
    entries = sorted;
  }

  private void add(ShippedCompanies.Entry shipped) {
    Company company = shipped.company();
    List<String> names = new ArrayList<>(shipped.otherNames());
    if (company.getName().contains("&")) {
      names.add(company.getName().replace("&", " and "));
    }
    find(company.getSymbol()).ifPresent(listed -> names.add(listed.getName()));
    Entry entry = Entry.of(company, names.stream());
    byStock.put(entry.stock(), entry);
  }

  /** Empty without a provider's list. */
  public String provider() {
    return provider;
  }

  /** When the provider's list was fetched; 0 without one. */
  public long fetchedMillis() {
    return fetchedMillis;
  }

  /** By sector and name. */
  public static List<Company> shipped() {
    return ShippedCompanies.ALL.stream().map(ShippedCompanies.Entry::company).toList();
  }

  /** The company of a symbol in any spelling. */
  public Optional<Company> find(String symbol) {
    return Optional.ofNullable(byStock.get(SymbolSpelling.canonical(symbol))).map(Entry::company);
  }

  /** The company whose name somebody has typed for its symbol; empty for a listed symbol. */
  public Optional<Company> namedBy(String symbol, SymbolRules rules) {
    if (find(symbol).isPresent()) {
      return Optional.empty();
    }
    String typed = SearchKey.of(symbol).letters();
    return search(symbol, entries.size(), rules).stream()
        .filter(match -> byStock.get(SymbolSpelling.canonical(match.getSymbol())).isNamed(typed))
        .findFirst();
  }

  /** The best matches first, among the companies whose symbols the rules accept. */
  public List<Company> search(String text, int limit, SymbolRules rules) {
    SearchKey key = SearchKey.of(text);
    String typed = key.letters();
    String core = key.core();
    if (typed.isEmpty()) {
      return List.of();
    }
    Entry ofTicker = byStock.get(SymbolSpelling.canonical(text.replace("$", "").strip()));
    long[] found = new long[entries.size()];
    int count = 0;
    for (int place = 0; place < found.length; place++) {
      Entry entry = entries.get(place);
      // Twice the rank, so that a match of the whole text comes before one without its suffix.
      long rank = 2L * entry.rank(typed);
      if (core.length() < typed.length()) {
        rank = Math.min(rank, 2L * entry.rank(core) + 1);
      }
      if (ofTicker != null && ofTicker.stock().equals(entry.stock())) {
        rank = Math.min(rank, 2L * entry.rankOf(Fit.TICKER));
      }
      if (rank < 2L * entry.rankOf(Fit.NONE) && rules.accepts(entry.company().getSymbol())) {
        found[count++] = (rank << Integer.SIZE) | place;
      }
    }
    return Arrays.stream(found, 0, count)
        .sorted()
        .limit(limit)
        .mapToObj(rankAndPlace -> entries.get((int) rankAndPlace).company())
        .toList();
  }
}
