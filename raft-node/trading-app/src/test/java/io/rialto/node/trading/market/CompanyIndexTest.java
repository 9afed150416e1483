package io.rialto.node.trading.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.Company;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompanyIndexTest {
  private static final long SEED = 113;

  private static final CompanyIndex INDEX =
      new CompanyIndex(
          "finnhub",
          1,
          Stream.of(
                  "APLE|APPLE HOSPITALITY REIT INC",
                  "AAPL|APPLE INC",
                  "FORD|FORWARD INDUSTRIES INC",
                  "COKE|COCA-COLA CONSOLIDATED INC",
                  "BRK-B|BERKSHIRE HATHAWAY INC-CL B",
                  "BHLB|BERKSHIRE HILLS BANCORP INC",
                  "BAC-K|BANK OF AMERICA PREFERRED",
                  "BACK|IMAC HOLDINGS INC",
                  "PTON|PELOTON INTERACTIVE INC-A",
                  "NSRGY|Nestlé S.A.")
              .map(line -> line.split("\\|", -1))
              .map(part -> ListedCompany.newBuilder().setSymbol(part[0]).setName(part[1]).build())
              .toList());

  private static List<String> found(String text) {
    return INDEX.search(text, 10, SymbolRules.EXCHANGE).stream().map(Company::getSymbol).toList();
  }

  @Test
  void everyShippedTickerIsValidAndUnique() {
    List<Company> all = CompanyIndex.shipped();

    assertThat(all).hasSizeBetween(140, 200);
    assertThat(all)
        .extracting(Company::getSymbol)
        .doesNotHaveDuplicates()
        .allMatch(SymbolRules.EXCHANGE::accepts)
        .allMatch(symbol -> symbol.equals(SymbolSpelling.canonical(symbol)));
    assertThat(all).allMatch(each -> !each.getName().isBlank() && !each.getSector().isBlank());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          apple              | AAPL APLE
          Apple, Inc.        | AAPL
          appl               | AAPL
          apple hosp         | APLE
          $aapl              | AAPL
          coca cola          | KO COKE
          cocacola           | KO
          The Coca-Cola Co   | KO
          coke               | KO COKE
          berkshire          | BRK.B BHLB
          berkshire hathway  | BRK.B
          brk-b              | BRK.B
          brk b              | BRK.B
          NYSE:BRK.B         | BRK.B
          disny              | DIS
          mcdonalds          | MCD
          McDonald’s         | MCD
          at&t               | T
          procter and gamble | PG
          s&p 500            | SPY VOO
          ford               | F FORD
          FORD               | F FORD
          f                  | F
          google             | GOOGL
          facebook           | META
          xbox               | MSFT
          tesla stock        | TSLA
          estee lauder       | EL
          NESTLE             | NSRGY
          pelo               | PTON
          pelaton            | PTON
          back               | BACK BAC-K
          bac.k              | BAC-K BACK
          """)
  void theLikelyCompaniesComeFirst(String text, String symbols) {
    assertThat(found(text)).startsWith(symbols.split(" ", -1));
  }

  @Test
  void aStockIsOneCompanyInEverySpelling() {
    assertThat(INDEX.find("brk/b").orElseThrow().getName()).isEqualTo("Berkshire Hathaway");
    assertThat(found("berkshire")).doesNotContain("BRK-B");
    assertThat(INDEX.find("APPLE")).isEmpty();
  }

  @Test
  void courseSymbolsLeaveLongTickersOut() {
    assertThat(INDEX.search("co", 50, SymbolRules.COURSE))
        .extracting(Company::getSymbol)
        .contains("KO")
        .allMatch(SymbolRules.COURSE::accepts);
  }

  @Test
  void everyTickerFindsItsCompanyFirst() {
    for (Company company : CompanyIndex.shipped()) {
      assertThat(found(company.getSymbol())).startsWith(company.getSymbol());
    }
  }

  /** At every place; the letter that is inserted or substituted is random. */
  @Test
  void everySingleTypingErrorInAShippedNameFindsIt() {
    Random random = new Random(SEED);
    for (ShippedCompanies.Entry entry : ShippedCompanies.ALL) {
      Stream.concat(Stream.of(entry.company().getName()), entry.otherNames().stream())
          .filter(name -> SearchKey.of(name).core().length() >= 3)
          .flatMap(name -> typingErrors(name, random).stream())
          .forEach(text -> assertThat(found(text)).as(text).contains(entry.company().getSymbol()));
    }
  }

  private static List<String> typingErrors(String name, Random random) {
    List<String> texts = new ArrayList<>(List.of(name, name + "x"));
    for (int at = 0; at < name.length(); at++) {
      String before = name.substring(0, at);
      char letter = (char) ('a' + random.nextInt(26));
      texts.add(before + letter + name.substring(at));
      texts.add(before + letter + name.substring(at + 1));
      texts.add(before + name.substring(at + 1));
      if (at + 1 < name.length()) {
        texts.add(before + name.charAt(at + 1) + name.charAt(at) + name.substring(at + 2));
      }
    }
    return texts;
  }

  @Test
  void twoTypingErrorsOrNoLettersFindNothing() {
    assertThat(List.of("dosnay", "nitflax", "", " ", "$&."))
        .allMatch(text -> found(text).isEmpty());
  }

  @Test
  void anyTextCanBeSearchedForAndFindsACompanyOfThatName() {
    Random random = new Random(SEED);
    for (int round = 0; round < 300; round++) {
      String text = arbitraryText(random);
      ListedCompany listed = ListedCompany.newBuilder().setSymbol("ZZ9").setName(text).build();
      CompanyIndex index = round % 10 == 0 ? new CompanyIndex("p", 1, List.of(listed)) : INDEX;

      List<Company> found = index.search(text, 50, SymbolRules.EXCHANGE);

      assertThat(found).as(text).hasSizeLessThanOrEqualTo(50).doesNotHaveDuplicates();
      if (round % 10 == 0 && !SearchKey.of(text).letters().isEmpty()) {
        assertThat(found).as(text).extracting(Company::getSymbol).contains("ZZ9");
      }
    }
  }

  /** With lone surrogates, marks, and a ligature that stands for 18 characters. */
  private static String arbitraryText(Random random) {
    String awkward = "aA .-:/^&$'’\0\nİßé\u0301ﷺ";
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(65); length > 0; length--) {
      text.appendCodePoint(
          random.nextBoolean()
              ? awkward.charAt(random.nextInt(awkward.length()))
              : random.nextInt(0x20000));
    }
    return text.toString();
  }
}
