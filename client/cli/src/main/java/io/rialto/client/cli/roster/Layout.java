package io.rialto.client.cli.roster;

import static io.rialto.client.cli.roster.RosterLimits.ROSTER_TITLE_ROWS_MAX;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Where a sheet has its values: by its header, or without one by what each column looks like.
 *
 * @param header without values if there is none
 * @param firstRow the index of the first student
 */
record Layout(Map<Column, Integer> places, Cells header, int firstRow) {
  private static final String ADD_HEADER =
      "; put a header above the students, with the columns that you have of: Name, First name,"
          + " Last name, Login, Number, Group";

  private static final Pattern TITLE =
      Pattern.compile("(?i)#.*|.*(:|\\b(roster|class|list|students|period|group)\\b).*");
  private static final Pattern NUMBER =
      Pattern.compile("[A-Za-z]{0,3}-?[0-9][0-9-]{2,}[A-Za-z]?|[0-9.,]+[Ee]\\+[0-9]+");
  private static final Pattern GROUP =
      Pattern.compile("(?i)(period|group|class|section|block|room) .+|p[0-9]{1,2}|[0-9]{1,2}[a-z]");
  private static final Pattern LOGIN = Pattern.compile("[a-z][a-z0-9._@-]*");
  private static final Pattern WORDS = Pattern.compile("[^0-9@]*");

  /** By the row near the top that names most columns, a student's name among them. */
  static Optional<Layout> byHeader(List<Cells> rows) {
    return IntStream.range(0, Math.min(rows.size(), ROSTER_TITLE_ROWS_MAX + 1))
        .mapToObj(index -> new Layout(named(rows.get(index)), rows.get(index), index + 1))
        .filter(Layout::hasName)
        .max(Comparator.comparingInt(layout -> layout.places.size()));
  }

  private static Map<Column, Integer> named(Cells row) {
    List<String> headings = row.values().stream().map(Column::heading).toList();
    Map<Column, Integer> places = new EnumMap<>(Column.class);
    for (Column column : Column.values()) {
      IntStream.range(0, headings.size())
          .boxed()
          .filter(place -> column.rank(headings.get(place)) >= 0)
          .min(Comparator.comparingInt(place -> column.rank(headings.get(place))))
          .ifPresent(place -> places.put(column, place));
    }
    // Beside one part of the name, "Name" is the other part.
    boolean hasFirst = places.containsKey(Column.FIRST);
    boolean hasLast = places.containsKey(Column.LAST);
    Integer name = places.get(Column.NAME);
    if (name != null && (hasFirst || hasLast)) {
      if (headings.get(name).matches("name|nom|nombre") || (hasFirst && hasLast)) {
        places.remove(Column.NAME);
        places.putIfAbsent(hasFirst ? Column.LAST : Column.FIRST, name);
      } else {
        places.keySet().removeAll(List.of(Column.FIRST, Column.LAST));
      }
    }
    if (places.containsKey(Column.NAME)) {
      places.remove(Column.MIDDLE);
    }
    return places;
  }

  private boolean hasName() {
    return has(Column.NAME) || has(Column.FIRST) || has(Column.LAST);
  }

  /** Throws {@link RosterException} if it is not plain what a column holds. */
  static Layout byContent(List<Cells> rows, boolean hasCommaAndBlank) {
    int firstRow = 0;
    while (firstRow < Math.min(rows.size() - 1, ROSTER_TITLE_ROWS_MAX)
        && rows.get(firstRow).filled().size() == 1
        && TITLE.matcher(rows.get(firstRow).filled().get(0)).matches()) {
      firstRow++;
    }
    List<Cells> students = rows.subList(firstRow, rows.size());
    Cells first = students.get(0);
    if (!named(first).isEmpty()) {
      throw new RosterException(first.line(), "no column is called Name" + ADD_HEADER);
    }
    Map<Column, Integer> places = new EnumMap<>(Column.class);
    int width = students.stream().mapToInt(row -> row.values().size()).max().orElseThrow();
    for (int place = 0; place < width; place++) {
      int at = place;
      List<Cells> filled = students.stream().filter(row -> !row.at(at).isEmpty()).toList();
      if (filled.isEmpty()) {
        continue;
      }
      Column column = guess(filled.stream().map(row -> row.at(at)).toList(), places);
      if (column == Column.FIRST && hasCommaAndBlank && places.get(Column.NAME) == place - 1) {
        places.put(Column.LAST, places.remove(Column.NAME));
      } else if (column == Column.FIRST || column == null || places.containsKey(column)) {
        throw new RosterException(
            filled.get(0).line(),
            "it is not clear what column " + (place + 1) + " holds" + ADD_HEADER);
      }
      places.put(column, place);
    }
    Layout layout = new Layout(places, new Cells(0, List.of()), firstRow);
    if (!layout.hasName()) {
      throw new RosterException(first.line(), "no column has names" + ADD_HEADER);
    }
    return layout;
  }

  /** Null if the values look like nothing. */
  private static Column guess(List<String> values, Map<Column, Integer> before) {
    if (all(values, NUMBER)) {
      return Column.NUMBER;
    }
    if (all(values, GROUP)) {
      return Column.GROUP;
    }
    if (!before.containsKey(Column.NAME) && !before.containsKey(Column.LAST)) {
      return values.stream().allMatch(value -> value.codePoints().allMatch(Character::isDigit))
          ? null
          : Column.NAME;
    }
    if (2 * values.stream().distinct().count() <= values.size()) {
      return null;
    }
    if (all(values, LOGIN)) {
      return Column.LOGIN;
    }
    return all(values, WORDS) && before.containsKey(Column.NAME) ? Column.FIRST : null;
  }

  private static boolean all(List<String> values, Pattern pattern) {
    return values.stream().allMatch(value -> pattern.matcher(value).matches());
  }

  boolean has(Column column) {
    return places.containsKey(column);
  }

  String value(Cells row, Column column) {
    return row.at(places.getOrDefault(column, -1));
  }

  void requireDistinctHeadings() {
    List<String> headings = header.values().stream().map(Column::heading).toList();
    places.forEach(
        (column, place) -> {
          if (Collections.frequency(headings, Column.heading(header.at(place))) > 1) {
            throw new RosterException(
                header.line(), "two columns have the " + column.meaning + ": rename or remove one");
          }
        });
  }

  /** For the preview, so that the teacher sees a column that was misread or left out. */
  String describe() {
    StringJoiner read = new StringJoiner(", ", "Columns: ", ".");
    places.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(each -> read.add(describe(each.getKey(), each.getValue())));
    List<String> ignored = new ArrayList<>();
    for (int place = 0; place < header.values().size(); place++) {
      if (!places.containsValue(place) && !Column.heading(header.at(place)).isEmpty()) {
        ignored.add(shown(header.at(place)));
      }
    }
    return (header.values().isEmpty() ? "There is no header. " : "")
        + read
        + (ignored.isEmpty() ? "" : " Ignored: " + String.join(", ", ignored) + ".");
  }

  private String describe(Column column, int place) {
    String heading = shown(header.at(place));
    return heading.isEmpty() || heading.toLowerCase(Locale.ROOT).equals(column.meaning)
        ? column.meaning
        : column.meaning + " (" + heading + ")";
  }

  private static String shown(String heading) {
    return heading.replaceAll("\\p{Cc}+", " ");
  }
}
