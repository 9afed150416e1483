package io.rialto.client.cli.roster;

import io.rialto.proto.shape.CommandShape;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a student of a row, and checks all that a node would. */
final class RowReader {
  private static final int NAME_LENGTH_MAX = 100;
  private static final int FIELD_LENGTH_MAX = 40;

  private static final Pattern ROUNDED = Pattern.compile("[0-9]([.,][0-9]+)?[Ee]\\+[0-9]+");
  private static final Pattern NAME_PART =
      Pattern.compile("\\p{L}[\\p{L}\\p{M}\\p{Cf} .'’ʻ()\"?-]*");
  private static final Pattern SUFFIX = Pattern.compile("(Jr|Sr|JR|SR|II|III|IV)\\.?");

  /** A program writes question marks for the letters that its encoding lacks. */
  private static final Pattern LOST_LETTERS = Pattern.compile("[?, ]*\\?[?, ]*+|.*\\x{fffd}.*");

  private RowReader() {}

  static Roster.Row read(Cells cells, Layout layout) {
    int line = cells.line();
    for (Column column : layout.places().keySet()) {
      String value = layout.value(cells, column);
      if (value.chars().anyMatch(Character::isISOControl)) {
        throw new RosterException(
            line, "the " + column.meaning + " has a line break or another control character");
      }
      requireLength(line, column, value);
    }
    requireNoShift(cells, layout);
    String name = name(cells, layout);
    if (name.isEmpty()) {
      throw new RosterException(line, "the name is missing");
    }
    requireLength(line, Column.NAME, name);
    if (LOST_LETTERS.matcher(name).matches()) {
      throw new RosterException(line, "the name has lost its letters: save the sheet as CSV UTF-8");
    }
    String number = layout.value(cells, Column.NUMBER);
    if (ROUNDED.matcher(number).matches()) {
      throw new RosterException(
          line,
          "a spreadsheet has rounded the student number to "
              + number
              + ": format the column as text, and enter or export the numbers again");
    }
    String login = layout.value(cells, Column.LOGIN);
    if (!login.isEmpty() && CommandShape.checkUser(login).isPresent()) {
      throw new RosterException(
          line,
          "a login has up to 64 letters, digits and signs of an English keyboard, without a blank,"
              + " comma or accent; leave it empty to get a proposed one");
    }
    return new Roster.Row(line, name, login, number, layout.value(cells, Column.GROUP));
  }

  private static void requireLength(int line, Column column, String value) {
    int max =
        column == Column.NUMBER || column == Column.GROUP ? FIELD_LENGTH_MAX : NAME_LENGTH_MAX;
    if (value.codePointCount(0, value.length()) > max) {
      throw new RosterException(
          line, "the " + column.meaning + " is longer than " + max + " characters");
    }
  }

  /** A comma in a name without quotes moves the later values to the wrong columns. */
  private static void requireNoShift(Cells cells, Layout layout) {
    int width = layout.header().values().size();
    List<String> values = cells.values();
    boolean isShifted =
        width > 0
            && values.size() > width
            && (values.stream().skip(width).anyMatch(value -> !value.isEmpty())
                || layout.value(cells, Column.NUMBER).matches("[^0-9]+"));
    boolean isUndivided =
        values.size() == 1
            && layout.value(cells, Column.NAME).matches("\\p{L}[^,;(<]*[,;].*[0-9].*");
    if (isShifted || isUndivided) {
      throw new RosterException(
          cells.line(),
          "its values do not fit the columns: give each column a heading, and put a name with a"
              + " comma in quotes");
    }
  }

  private static String name(Cells cells, Layout layout) {
    return layout.has(Column.NAME)
        ? firstNameFirst(layout.value(cells, Column.NAME))
        : Stream.of(Column.FIRST, Column.MIDDLE, Column.LAST)
            .map(column -> layout.value(cells, column))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" "));
  }

  /** "King, Jr., Martin" is Martin King Jr. Whatever does not look like that stays as it is. */
  private static String firstNameFirst(String name) {
    List<String> parts = new ArrayList<>(List.of(name.split(" ?, ?", -1)));
    List<String> suffixes = parts.stream().skip(1).filter(SUFFIX.asMatchPredicate()).toList();
    parts.removeAll(suffixes);
    if (parts.size() != 2 || !parts.stream().allMatch(NAME_PART.asMatchPredicate())) {
      return name;
    }
    return (parts.get(1) + " " + parts.get(0) + " " + String.join(" ", suffixes)).strip();
  }
}
