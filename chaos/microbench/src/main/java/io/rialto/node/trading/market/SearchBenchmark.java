package io.rialto.node.trading.market;

import io.rialto.proto.calls.Company;
import io.rialto.proto.quotes.ListedCompany;
import io.rialto.proto.shape.SymbolRules;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** What one search for companies costs a query thread. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 5, time = 1)
public class SearchBenchmark {
  private static final int NAMES = 30_000;
  private static final int RESULTS = 50;
  private static final List<String> SYLLABLES =
      List.of("a", "al", "ber", "co", "dis", "en", "fi", "gen", "in", "ma", "ny", "ro", "tec");
  private static final List<String> ENDINGS =
      List.of("INC", "CORP", "HOLDINGS INC", "GROUP LTD-ADR", "TRUST", "INDEX ETF");

  private static final String STEM = "First American Municipal Income Opportunities Strategy Fund";

  /** A text of one letter matches it from each of its words. */
  private static final String REPEATED = "A A A A A " + "A".repeat(100);

  @Param({"varied", "alike", "repeated"})
  public String names;

  private CompanyIndex index;

  /** 64 characters that fit the stem until its end. The suffix has each name compared twice. */
  private String longestText;

  @Setup
  public void make() {
    Random random = new Random(1);
    longestText = (names.equals("repeated") ? "a".repeat(58) : STEM.substring(0, 58)) + "zz inc";
    List<ListedCompany> listed =
        IntStream.range(0, NAMES)
            .mapToObj(
                number ->
                    ListedCompany.newBuilder()
                        .setSymbol(ticker(number))
                        .setName(name(random))
                        .build())
            .toList();
    index = new CompanyIndex("generated", 1, listed);
  }

  private static String ticker(int number) {
    StringBuilder letters = new StringBuilder();
    for (int rest = number; letters.length() < 4; rest /= 26) {
      letters.append((char) ('A' + rest % 26));
    }
    return letters.toString();
  }

  private String name(Random random) {
    return switch (names) {
      case "alike" -> STEM + " " + variedName(random);
      case "repeated" -> REPEATED;
      default -> variedName(random);
    };
  }

  private static String variedName(Random random) {
    StringBuilder name = new StringBuilder();
    for (int words = 1 + random.nextInt(3); words > 0; words--) {
      name.append(
              random
                  .ints(2 + random.nextInt(3), 0, SYLLABLES.size())
                  .mapToObj(SYLLABLES::get)
                  .collect(Collectors.joining()))
          .append(' ');
    }
    return name + ENDINGS.get(random.nextInt(ENDINGS.size()));
  }

  /** Has the most matches to sort. */
  @Benchmark
  public List<Company> oneLetter() {
    return index.search("a", RESULTS, SymbolRules.EXCHANGE);
  }

  @Benchmark
  public List<Company> typingError() {
    return index.search("disny", RESULTS, SymbolRules.EXCHANGE);
  }

  @Benchmark
  public List<Company> longest() {
    return index.search(longestText, RESULTS, SymbolRules.EXCHANGE);
  }
}
