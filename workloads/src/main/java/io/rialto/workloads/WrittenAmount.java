package io.rialto.workloads;

import io.rialto.client.cli.sheet.MalformedException;
import io.rialto.proto.shape.Money;
import io.rialto.proto.shape.ShapeLimits;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Amounts as spreadsheets write them: {@code 53631,58}, {@code 53,631.58} and {@code 53.631,58} can
 * be read in one way only. {@code 53,631} can be read in two, and is refused. A dollar sign, spaces
 * between thousands and an exponent are read too.
 */
final class WrittenAmount {

  private static final Pattern DECIMAL_COMMA = Pattern.compile("[0-9]+,[0-9]{1,2}");
  private static final Pattern COMMAS_AND_POINT =
      Pattern.compile("[0-9]{1,3}(,[0-9]{3})+\\.[0-9]{1,2}");
  private static final Pattern POINTS_AND_COMMA =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{3})+,[0-9]{1,2}");
  private static final Pattern GROUPS_ONLY = Pattern.compile("[0-9]{1,3}([.,][0-9]{3})+");

  private static final Pattern DOLLAR_SIGN =
      Pattern.compile("^(US\\$|USD|\\$)\\h*|(?<!\\h)\\h*+(USD|\\$)$");
  private static final Pattern SPACED_GROUPS =
      Pattern.compile("[0-9]{1,3}([\\h'\u2019][0-9]{3})+([.,][0-9]{1,2})?");
  private static final Pattern SCIENTIFIC =
      Pattern.compile("[0-9]([.,][0-9]{1,20})?[eE][+-][0-9]{1,2}");

  /** How the message about an amount ends that a spreadsheet may have rounded. */
  static final String MAY_BE_ROUNDED =
      "shows no cents and may be rounded: save amounts as numbers with two decimals";

  /** How the message about a number ends that is negative, zero or too large. */
  static final String OUT_OF_RANGE =
      "is out of range: an amount of money is "
          + Money.format(ShapeLimits.AMOUNT_CENTS_MIN)
          + " to "
          + Money.format(ShapeLimits.AMOUNT_CENTS_MAX);

  private WrittenAmount() {}

  /**
   * Reads an amount as people and spreadsheets write it.
   *
   * @param name what the amount is, for the message
   * @param separator what separates the line's values: where it is a comma, a point is a decimal
   *     point
   * @return whole cents
   */
  static long cents(String name, String value, char separator) throws MalformedException {
    if (value.startsWith("-")
        && !value.startsWith("- ")
        && isNumber(value.substring(1), separator)) {
      throw new MalformedException(
          name + " \"" + WorkloadParser.shortened(value) + "\" " + OUT_OF_RANGE);
    }
    return unsignedCents(name, value, separator);
  }

  private static boolean isNumber(String unsigned, char separator) {
    try {
      return unsignedCents("", unsigned, separator) > 0;
    } catch (MalformedException fault) {
      return fault.getMessage().endsWith(OUT_OF_RANGE);
    }
  }

  private static long unsignedCents(String name, String value, char separator)
      throws MalformedException {
    String written = isPlain(value) ? value : withoutFormatting(name, value);
    try {
      return Money.parseCents(written.indexOf(',') < 0 ? written : withDecimalPoint(written));
    } catch (IllegalArgumentException fault) {
      if (GROUPS_ONLY.matcher(written).matches()
          && (separator != ',' || written.indexOf(',') >= 0)) {
        throw new MalformedException(
            name
                + " \""
                + written
                + "\" may be thousands or decimals: write amounts such as 1234.50",
            true);
      }
      throw new MalformedException(name + " " + fault.getMessage());
    }
  }

  private static boolean isPlain(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c != '.' && (c < '0' || c > '9')) {
        return false;
      }
    }
    return true;
  }

  private static String withoutFormatting(String name, String value) throws MalformedException {
    String number =
        DOLLAR_SIGN.matcher(value.replaceAll("^\\h+|(?<!\\h)\\h++$", "")).replaceFirst("");
    if (SPACED_GROUPS.matcher(number).matches()) {
      return number.replaceAll("[^0-9.,]", "");
    }
    if (!SCIENTIFIC.matcher(number).matches()) {
      return number;
    }
    BigDecimal exact = new BigDecimal(number.replace(',', '.'));
    if (exact.scale() < 2) {
      throw new MalformedException(name + " \"" + number + "\" " + MAY_BE_ROUNDED, true);
    }
    BigDecimal shortest = exact.stripTrailingZeros();
    return shortest.scale() > 2 ? number : shortest.toPlainString();
  }

  private static String withDecimalPoint(String written) {
    if (COMMAS_AND_POINT.matcher(written).matches()) {
      return written.replace(",", "");
    }
    if (DECIMAL_COMMA.matcher(written).matches() || POINTS_AND_COMMA.matcher(written).matches()) {
      return written.replace(".", "").replace(',', '.');
    }
    return written;
  }
}
