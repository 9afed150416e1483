package io.rialto.client.cli.roster;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;

/** A row of a sheet, without what spreadsheets and web pages put around its values. */
record Cells(int line, List<String> values) {
  /** Byte order marks, zero-width spaces and marks of direction. Joiners belong to some scripts. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "[\\x{feff}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

  private static final Pattern BLANKS = Pattern.compile("\\h+");

  /** {@code ="0045"} and {@code '0045} keep a spreadsheet from reading a number. */
  private static final Pattern GUARDED = Pattern.compile("=\"([^\"]*)\"|'([^A-Za-z].*)");

  static Cells of(List<String> written, int line) {
    return new Cells(line, written.stream().map(Cells::plain).toList());
  }

  private static String plain(String written) {
    if (written.isEmpty()) {
      return written;
    }
    String text = BLANKS.matcher(INVISIBLE.matcher(written).replaceAll("")).replaceAll(" ").strip();
    text = GUARDED.matcher(text).matches() ? GUARDED.matcher(text).replaceFirst("$1$2") : text;
    return Normalizer.normalize(text.strip(), Normalizer.Form.NFC);
  }

  /** Empty for a column that the row lacks, and for -1. */
  String at(int column) {
    return column >= 0 && column < values.size() ? values.get(column) : "";
  }

  List<String> filled() {
    return values.stream().filter(value -> !value.isEmpty()).toList();
  }
}
