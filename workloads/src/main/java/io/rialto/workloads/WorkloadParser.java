package io.rialto.workloads;

import io.rialto.client.cli.sheet.MalformedException;
import io.rialto.client.cli.sheet.SeparatedValues;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One line of a workload file: {@code [N] COMMAND,arg,...} (trading rules, "Workload files").
 *
 * <p>The brackets with their number may be absent. What spreadsheets and editors make of such a
 * line is read as the line itself: {@link SeparatedValues}, {@link WrittenAmount}, and empty values
 * at the end. Commands may be in any case, and {@code #} begins a comment line. Stateless.
 */
public final class WorkloadParser {

  private static final Map<String, CommandKind> KINDS = kindsByName();

  private static final Pattern NO_COMMAND = Pattern.compile("[^A-Z_]");

  private static final int VALUE_SHOWN_MAX = 40;

  private static final String USER = "user";
  private static final String SYMBOL = "symbol";
  private static final String AMOUNT = "amount";
  private static final String PRICE = "price";
  private static final String FILE = "file";

  private WorkloadParser() {}

  /**
   * Parses one line.
   *
   * @param line the line without its line feed; a carriage return at the end is dropped
   * @param place the line's place in the file, from 1
   * @return empty for an empty line
   */
  public static Optional<WorkloadLine> parse(String line, long place) {
    return parseUnder(null, line, place).filter(parsed -> !isComment(parsed, line.strip()));
  }

  /**
   * Parses a line under a header.
   *
   * @param header null if the file has none
   * @return a comment as a malformed line
   */
  static Optional<WorkloadLine> parseUnder(HeaderRow header, String line, long place) {
    String text = withoutBlanksAtTheEnd(line);
    return isEmptyRow(text) ? Optional.empty() : Optional.of(parse(text, place, header));
  }

  static boolean isComment(WorkloadLine line, String text) {
    return line instanceof MalformedLine && (text.startsWith("#") || text.startsWith("\"#"));
  }

  /** Whether a line's first word is a command's name, whatever follows. */
  static boolean beginsWithCommand(String text) {
    String words = text.toUpperCase(Locale.ROOT).replaceFirst("^[^A-Z]+", "");
    return KINDS.containsKey(NO_COMMAND.split(words, 2)[0]);
  }

  static MalformedLine malformed(long place, long number, String text, MalformedException fault) {
    return new MalformedLine(
        place,
        number,
        printable(text, WorkloadLimits.LINE_SHOWN_MAX),
        fault.getMessage(),
        fault.isAmbiguous());
  }

  /** A terminal must not do what a file says. */
  private static String printable(String text, int lengthMax) {
    int length = Math.min(text.length(), lengthMax);
    StringBuilder shown = new StringBuilder(length);
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c >= ' ' && c <= '~') {
        shown.append(c);
      } else {
        shown.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      }
    }
    return shown.append(length < text.length() ? "..." : "").toString();
  }

  private static WorkloadLine parse(String text, long place, HeaderRow header) {
    long number = place;
    try {
      if (header != null && !header.isUsual()) {
        SeparatedValues fields = header.arrange(text);
        String name = fields.values().get(0);
        if (name.startsWith("[")) {
          int close = name.indexOf(']');
          number = numberInBrackets(name, 1, close);
          fields.values().set(0, name.substring(afterBlanks(name, close + 1)));
        }
        return new WorkloadCommand(place, number, command(fields, number));
      }
      String rest = text;
      if (text.startsWith("[")) {
        int close = text.indexOf(']');
        number = numberInBrackets(text, 1, close);
        rest = text.substring(afterBlanks(text, close + 1));
      } else if (text.startsWith("\"[")) {
        int close = text.indexOf(']');
        number = numberInBrackets(text, 2, close);
        rest = '"' + text.substring(afterBlanks(text, close + 1));
      }
      SeparatedValues fields = header == null ? SeparatedValues.of(rest) : header.arrange(rest);
      return new WorkloadCommand(place, number, command(fields, number));
    } catch (MalformedException fault) {
      return malformed(place, number, text, fault);
    }
  }

  private static long numberInBrackets(String text, int start, int close)
      throws MalformedException {
    if (close < 0) {
      throw new MalformedException("the bracket before the line's number is never closed");
    }
    String digits = text.substring(start, close);
    boolean isNumber = digits.length() <= 18 && areDigits(digits);
    long number = isNumber ? Long.parseLong(digits) : 0;
    if (number < 1 || number > ShapeLimits.NUMBER_MAX) {
      throw new MalformedException(
          "the line's number [" + shortened(digits) + "] is not 1 to " + ShapeLimits.NUMBER_MAX);
    }
    return number;
  }

  private static int afterBlanks(String text, int from) throws MalformedException {
    int start = from;
    while (start < text.length() && isBlank(text.charAt(start))) {
      start++;
    }
    if (start == text.length()) {
      throw new MalformedException("no command follows the line's number");
    }
    if (start == from) {
      throw new MalformedException("no blank follows the line's number");
    }
    return start;
  }

  private static Command command(SeparatedValues fields, long number) throws MalformedException {
    String name = fields.values().get(0);
    CommandKind kind = KINDS.get(name.toUpperCase(Locale.ROOT));
    if (kind == null) {
      boolean isDivided = KINDS.containsKey(NO_COMMAND.split(name.toUpperCase(Locale.ROOT), 2)[0]);
      throw new MalformedException(
          "unknown command \""
              + shortened(name)
              + '"'
              + (isDivided ? ": commas, semicolons or tabs separate values" : ""));
    }
    Command.Builder command = Command.newBuilder().setKind(kind).setNumber(number);
    try {
      setFields(command, fields);
    } catch (MalformedException fault) {
      if (fault.getMessage().endsWith(WrittenAmount.OUT_OF_RANGE)) {
        // A replay goes on after such an amount, so it must not hide another fault of its line.
        requireShape(command.setAmountCents(ShapeLimits.AMOUNT_CENTS_MIN).build());
      }
      throw fault;
    }
    return CommandShape.normalise(requireShape(command.build()));
  }

  private static Command requireShape(Command command) throws MalformedException {
    Optional<String> fault = CommandShape.check(command, SymbolRules.EXCHANGE);
    if (fault.isPresent()) {
      throw new MalformedException(fault.get());
    }
    return command;
  }

  private static void setFields(Command.Builder command, SeparatedValues fields)
      throws MalformedException {
    CommandKind kind = command.getKind();
    switch (kind) {
      case ADD -> {
        List<String> values = take(kind, withoutEmptySymbol(fields), USER, AMOUNT);
        command.setUser(values.get(1)).setAmountCents(cents(AMOUNT, values.get(2), fields));
      }
      case QUOTE, CANCEL_SET_BUY, CANCEL_SET_SELL -> {
        List<String> values = take(kind, fields, USER, SYMBOL);
        command.setUser(values.get(1)).setSymbol(values.get(2));
      }
      case BUY, SELL, SET_BUY_AMOUNT, SET_SELL_AMOUNT -> {
        List<String> values = take(kind, fields, USER, SYMBOL, AMOUNT);
        command.setUser(values.get(1)).setSymbol(values.get(2));
        command.setAmountCents(cents(AMOUNT, values.get(3), fields));
      }
      case SET_BUY_TRIGGER, SET_SELL_TRIGGER -> {
        List<String> values = take(kind, fields, USER, SYMBOL, PRICE);
        command.setUser(values.get(1)).setSymbol(values.get(2));
        command.setAmountCents(cents(PRICE, values.get(3), fields));
      }
      case COMMIT_BUY, CANCEL_BUY, COMMIT_SELL, CANCEL_SELL, DISPLAY_SUMMARY ->
          command.setUser(take(kind, fields, USER).get(1));
      case DUMPLOG -> dumpFields(fields, command);
      case COMMAND_KIND_UNSPECIFIED, UNRECOGNIZED ->
          throw new MalformedException("unknown command \"" + kind + "\"");
    }
  }

  /** A sheet with a column for symbols leaves it empty where money is added. */
  private static SeparatedValues withoutEmptySymbol(SeparatedValues fields) {
    List<String> values = fields.values();
    if (values.size() <= 3 || !values.get(2).isEmpty()) {
      return fields;
    }
    List<String> others = new ArrayList<>(values);
    others.remove(2);
    return new SeparatedValues(fields.separator(), others);
  }

  private static void dumpFields(SeparatedValues fields, Command.Builder command)
      throws MalformedException {
    List<String> values = fields.values();
    if (values.size() < 3 || isEmptyFrom(values, 2)) {
      // What may be a user without a file must not turn one user's dump into everyone's.
      if (values.size() > 2 && !values.get(1).isEmpty() && !looksLikeFile(values.get(1))) {
        throw new MalformedException(
            "whether \"" + shortened(values.get(1)) + "\" is a user or a file stays open");
      }
      command.setFilename(take(CommandKind.DUMPLOG, fields, FILE).get(1));
    } else if (!isEmptyFrom(values, 3)) {
      take(CommandKind.DUMPLOG, fields, FILE);
    } else if (values.get(1).isEmpty()) {
      // An empty user here would turn one user's dump into everyone's.
      throw new MalformedException("the user is missing");
    } else {
      command.setUser(values.get(1)).setFilename(values.get(2));
    }
  }

  private static boolean looksLikeFile(String value) {
    return value.indexOf('/') >= 0 || value.indexOf('\\') >= 0 || value.indexOf('.') >= 0;
  }

  /**
   * The line's values, the command's name first, if they are as many as the command takes. Further
   * ones may stand there empty: a spreadsheet makes all lines as long as the longest.
   */
  private static List<String> take(CommandKind kind, SeparatedValues fields, String... names)
      throws MalformedException {
    List<String> values = fields.values();
    if (values.size() <= names.length || !isEmptyFrom(values, names.length + 1)) {
      String fault =
          kind
              + " takes "
              + String.join(",", names)
              + ", which is "
              + names.length
              + (names.length == 1 ? " value, not " : " values, not ")
              + (values.size() - 1);
      throw hasDividedAmount(values, names)
          ? new MalformedException(
              fault + ": if the last two are one amount, write it with a decimal point", true)
          : new MalformedException(fault);
    }
    return values;
  }

  private static boolean isEmptyFrom(List<String> values, int from) {
    for (int i = from; i < values.size(); i++) {
      if (!values.get(i).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Whether the separator seems to stand within an amount, as in {@code ADD,alice,53631,58}. */
  private static boolean hasDividedAmount(List<String> values, String... names) {
    String last = names[names.length - 1];
    return (last.equals(AMOUNT) || last.equals(PRICE))
        && values.size() > names.length + 1
        && isEmptyFrom(values, names.length + 2)
        && areDigits(values.get(names.length))
        && areDigits(values.get(names.length + 1));
  }

  private static boolean areDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  private static long cents(String name, String value, SeparatedValues fields)
      throws MalformedException {
    return WrittenAmount.cents(name, value, fields.separator());
  }

  private static String withoutBlanksAtTheEnd(String line) {
    int end = line.endsWith("\r") ? line.length() - 1 : line.length();
    while (end > 0 && isBlank(line.charAt(end - 1))) {
      end--;
    }
    return line.substring(0, end);
  }

  /** A sheet's empty row is saved as separators and nothing else. */
  private static boolean isEmptyRow(String text) {
    int at = 0;
    while (at < text.length() && (",;".indexOf(text.charAt(at)) >= 0 || isBlank(text.charAt(at)))) {
      at++;
    }
    return at == text.length();
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  static String shortened(String value) {
    return printable(value, VALUE_SHOWN_MAX);
  }

  private static Map<String, CommandKind> kindsByName() {
    Map<String, CommandKind> kinds = new HashMap<>();
    for (CommandKind kind : CommandKind.values()) {
      if (kind != CommandKind.COMMAND_KIND_UNSPECIFIED && kind != CommandKind.UNRECOGNIZED) {
        kinds.put(kind.name(), kind);
      }
    }
    return Map.copyOf(kinds);
  }
}
