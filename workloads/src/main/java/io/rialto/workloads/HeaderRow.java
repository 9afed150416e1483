package io.rialto.workloads;

import io.rialto.client.cli.sheet.MalformedException;
import io.rialto.client.cli.sheet.SeparatedValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A row that names the columns: it says where each value stands, and which columns to ignore. */
final class HeaderRow {

  /** In the order in which a command takes its values. */
  private enum Column {
    COMMAND("command", "action", "operation"),
    USER("user", "username", "userid"),
    SYMBOL("symbol", "stock", "stocksymbol", "ticker"),
    AMOUNT("amount", "price", "funds", "value"),
    FILE("file", "filename"),
    OTHER;

    private final String names;

    Column(String... names) {
      this.names = String.join("|", names);
    }

    static Column named(String written) {
      String name = written.toLowerCase(Locale.ROOT).replaceAll("\\(.*\\)|[ _#]", "");
      for (Column column : values()) {
        if (!name.isEmpty() && name.matches(column.names)) {
          return column;
        }
      }
      return OTHER;
    }
  }

  /** One such word may be somebody's id. */
  private static final int COLUMNS_MIN = 2;

  private static final List<Column> USUAL =
      List.of(Column.COMMAND, Column.USER, Column.SYMBOL, Column.AMOUNT);

  private static final Pattern DIVIDED_AMOUNT =
      Pattern.compile("[^.,]*[0-9],[0-9]{1,3}(\\.[0-9]+)?");

  private final char separator;
  private final List<Column> columns;

  /** The places of the columns that count, in the order in which a command takes them. */
  private final List<Integer> order;

  private final boolean isUsual;

  private HeaderRow(char separator, List<Column> columns) {
    this.separator = separator;
    this.columns = columns;
    List<Integer> places = IntStream.range(0, columns.size()).boxed().toList();
    order =
        places.stream()
            .filter(place -> columns.get(place) != Column.OTHER)
            .sorted(Comparator.comparing(columns::get))
            .toList();
    isUsual = order.equals(places);
  }

  /**
   * @param line one that is no command, as it stands in the file
   */
  static Optional<HeaderRow> of(String line) {
    SeparatedValues names;
    try {
      names = SeparatedValues.of(line);
    } catch (MalformedException fault) {
      return Optional.empty();
    }
    List<Column> columns = new ArrayList<>(names.values().stream().map(Column::named).toList());
    if (columns.size() - Collections.frequency(columns, Column.OTHER) < COLUMNS_MIN
        || (line.startsWith("#") && !columns.contains(Column.COMMAND))) {
      return Optional.empty();
    }
    // An unknown name where a missing column usually stands is that column's.
    for (int place = 0; place < Math.min(columns.size(), USUAL.size()); place++) {
      if (columns.get(place) == Column.OTHER && !columns.contains(USUAL.get(place))) {
        columns.set(place, USUAL.get(place));
      }
    }
    boolean namesEnough = columns.contains(Column.COMMAND) && columns.contains(Column.USER);
    return Optional.of(new HeaderRow(names.separator(), namesEnough ? columns : USUAL));
  }

  /** Why the columns cannot be told apart, if so. */
  Optional<String> fault() {
    return USUAL.subList(0, 3).stream()
        .filter(column -> Collections.frequency(columns, column) > 1)
        .findFirst()
        .map(column -> "two columns name the " + column.name().toLowerCase(Locale.ROOT));
  }

  /** Whether the columns are those of a file without a header, in their order. */
  boolean isUsual() {
    return isUsual;
  }

  /** A row's values as they would stand in a file without a header. */
  SeparatedValues arrange(String row) throws MalformedException {
    SeparatedValues fields = isUsual ? SeparatedValues.of(row) : SeparatedValues.of(row, separator);
    List<String> values = fields.values();
    List<String> beyond = values.subList(Math.min(columns.size(), values.size()), values.size());
    if (!isUsual) {
      requireWholeAmounts(values);
      if (!beyond.stream().allMatch(String::isEmpty)) {
        throw new MalformedException(
            values.size() + " values stand under a header of " + columns.size() + " columns");
      }
    }
    List<String> arranged = new ArrayList<>();
    order.forEach(place -> arranged.add(place < values.size() ? values.get(place) : null));
    arranged.addAll(beyond);
    arranged.replaceAll(value -> value == null && !isUsual ? "" : value);
    arranged.removeIf(value -> value == null);
    // The user keeps its place when it is empty, lest another value be taken for it.
    boolean isDumpOfEveryone =
        columns.contains(Column.FILE)
            && arranged.get(0).toUpperCase(Locale.ROOT).endsWith("DUMPLOG");
    arranged
        .subList(Math.min(isDumpOfEveryone ? 1 : 2, arranged.size()), arranged.size())
        .sort(Comparator.comparing(String::isEmpty));
    if (isDumpOfEveryone && hasFileAlone(values)) {
      return new SeparatedValues(fields.separator(), arranged.subList(0, 2));
    }
    return new SeparatedValues(fields.separator(), arranged);
  }

  private boolean hasFileAlone(List<String> values) {
    int file = columns.indexOf(Column.FILE);
    return order.stream()
        .skip(1)
        .allMatch(
            place -> (place < values.size() && !values.get(place).isEmpty()) == (place == file));
  }

  /** A decimal comma must not leave an amount's cents in a column that is ignored. */
  private void requireWholeAmounts(List<String> values) throws MalformedException {
    for (int next = 1; next < Math.min(values.size(), columns.size()); next++) {
      String both = values.get(next - 1) + separator + values.get(next);
      if (separator == ','
          && columns.get(next - 1) == Column.AMOUNT
          && columns.get(next) == Column.OTHER
          && DIVIDED_AMOUNT.matcher(both).matches()) {
        throw new MalformedException(
            "\"" + both + "\" may be one amount or two values: write amounts such as 1234.50",
            true);
      }
    }
  }
}
