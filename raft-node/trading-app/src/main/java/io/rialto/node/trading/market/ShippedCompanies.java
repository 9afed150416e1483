package io.rialto.node.trading.market;

import io.rialto.proto.calls.Company;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The list of companies that ships in the node's jar. */
final class ShippedCompanies {
  /** By sector, in the file's order, and then by name. */
  static final List<Entry> ALL = read();

  /**
   * @param otherNames such as its brands, which a search finds too
   */
  record Entry(Company company, List<String> otherNames) {}

  private ShippedCompanies() {}

  private static List<Entry> read() {
    try (BufferedReader file =
        new BufferedReader(
            new InputStreamReader(
                ShippedCompanies.class.getResourceAsStream("companies.txt"),
                StandardCharsets.UTF_8))) {
      return parse(file.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Entry> parse(List<String> lines) {
    List<String> sectors = new ArrayList<>();
    List<Entry> entries = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith("[")) {
        sectors.add(line.substring(1, line.length() - 1));
      } else {
        entries.add(entry(line.split(" \\| ", -1), sectors.get(sectors.size() - 1)));
      }
    }
    entries.sort(
        Comparator.comparingInt((Entry entry) -> sectors.indexOf(entry.company().getSector()))
            .thenComparing(entry -> entry.company().getName(), String.CASE_INSENSITIVE_ORDER));
    return List.copyOf(entries);
  }

  private static Entry entry(String[] columns, String sector) {
    return new Entry(
        Company.newBuilder().setSymbol(columns[0]).setName(columns[1]).setSector(sector).build(),
        columns.length > 2 ? List.of(columns[2].split(", ", -1)) : List.of());
  }
}
