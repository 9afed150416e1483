package io.rialto.client.cli.sheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The values of one line, as people type them and as spreadsheets save them: separated by commas,
 * semicolons or tabs, in quotes or not, blanks around them dropped.
 *
 * <p>Which character separates is the line's own matter: the first of the three, as no command's
 * name holds one. So nothing has to be known of the lines before.
 *
 * @param values at least one; the command's name comes first
 */
public record SeparatedValues(char separator, List<String> values) {

  private static final String BAD_QUOTES =
      "a quote is not closed, or a value goes on behind its quotes";

  public static SeparatedValues of(String line) throws MalformedException {
    return of(line, separatorOf(line));
  }

  /** For a line whose first value may be other than a command's name. */
  public static SeparatedValues of(String line, char separator) throws MalformedException {
    if (line.indexOf('"') < 0) {
      return new SeparatedValues(separator, plain(line, separator));
    }
    List<String> values = quoted(line, separator);
    // A spreadsheet that took the whole line for one value put it into quotes.
    boolean isWholeLine = values.size() == 1 && values.get(0).length() < line.length();
    return isWholeLine ? of(values.get(0)) : new SeparatedValues(separator, values);
  }

  /**
   * Visits the rows of a whole text, each with the number of its first line. A quoted value may
   * have several lines.
   *
   * @throws MalformedException naming the line, after the rows above it were visited
   */
  public static void forEachRow(String text, char separator, ObjIntConsumer<List<String>> visitor)
      throws MalformedException {
    int line = 1;
    try (CSVParser parser =
        CSVParser.parse(text, format(separator).setIgnoreEmptyLines(false).get())) {
      for (CSVRecord row : parser) {
        visitor.accept(row.toList(), line);
        line = (int) parser.getCurrentLineNumber() + 1;
      }
    } catch (IOException | UncheckedIOException unfinished) {
      throw new MalformedException("line " + line + ": " + BAD_QUOTES);
    }
  }

  private static CSVFormat.Builder format(char separator) {
    return CSVFormat.DEFAULT.builder().setDelimiter(separator).setIgnoreSurroundingSpaces(true);
  }

  private static char separatorOf(String line) {
    int from = line.startsWith("\"") ? line.indexOf('"', 1) + 1 : 0;
    for (int i = from; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == ',' || c == ';' || c == '\t') {
        return c;
      }
    }
    return ',';
  }

  private static List<String> plain(String line, char separator) {
    String[] values = new String[count(line, separator) + 1];
    int start = 0;
    for (int i = 0; i < values.length; i++) {
      int next = line.indexOf(separator, start);
      int end = next < 0 ? line.length() : next;
      values[i] = withoutBlanks(line, start, end);
      start = end + 1;
    }
    return Arrays.asList(values);
  }

  private static int count(String line, char separator) {
    int count = 0;
    for (int at = line.indexOf(separator); at >= 0; at = line.indexOf(separator, at + 1)) {
      count++;
    }
    return count;
  }

  private static String withoutBlanks(String line, int from, int to) {
    int start = from;
    int end = to;
    while (start < end && isBlank(line.charAt(start))) {
      start++;
    }
    while (start < end && isBlank(line.charAt(end - 1))) {
      end--;
    }
    return line.substring(start, end);
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  private static List<String> quoted(String line, char separator) throws MalformedException {
    try (CSVParser parser = CSVParser.parse(line, format(separator).get())) {
      List<CSVRecord> records = parser.getRecords();
      if (records.size() == 1) {
        return records.get(0).toList();
      }
    } catch (IOException | UncheckedIOException unfinished) {
      // Said below, in words that need no knowledge of the library.
    }
    throw new MalformedException(BAD_QUOTES);
  }
}
