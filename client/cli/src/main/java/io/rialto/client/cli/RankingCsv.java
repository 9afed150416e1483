package io.rialto.client.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A ranking as CSV (RFC 4180) for spreadsheets. An unknown figure is an empty cell. */
public final class RankingCsv {
  private static final List<String> COLUMNS =
      List.of(
          "rank",
          "user",
          "returnPercent",
          "value",
          "profit",
          "cash",
          "grossDeposits",
          "netDeposits",
          "realized",
          "unrealized",
          "priceTime",
          "priceSource",
          "logIndex",
          "logTime");

  /** The first line, with its end. */
  public static final String HEADER = String.join(",", COLUMNS) + "\r\n";

  /** What a spreadsheet could read as a formula, a number, a truth value or a date. */
  private static final Pattern NOT_TEXT =
      Pattern.compile(
          "(?i)[^a-z].*|true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)"
              + "(r?uary|ch|il|e|y|ust|t|t?ember|ober)?[-./0-9]+");

  /** Where semicolons separate cells, a formula could begin after one, despite the quotes. */
  private static final Pattern SEMICOLON = Pattern.compile(";(?=[^A-Za-z])");

  private RankingCsv() {}

  /** A line for each account of the page. */
  public static String rows(RankingPage page) {
    return page.getAccountsList().stream()
        .map(account -> row(account, page))
        .collect(Collectors.joining());
  }

  static String row(RankedAccount account, RankingPage page) {
    ObjectNode cells =
        GroupJson.of(account)
            .put("user", text(account.getPortfolio().getUser()))
            .put("priceTime", time(account.getPortfolio().getPriceTimeMillis()))
            .put("priceSource", text(page.getPriceSource()))
            .put("logIndex", page.getLogIndex())
            .put("logTime", time(page.getTimeMillis()));
    return COLUMNS.stream()
        .map(cells::get)
        .map(cell -> cell.isNull() ? "" : cell.asText())
        .collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String text(String text) {
    String guarded =
        (NOT_TEXT.matcher(text).matches() ? "'" : "") + SEMICOLON.matcher(text).replaceAll(";'");
    return "\"" + guarded.replace("\"", "\"\"") + "\"";
  }

  private static String time(long millis) {
    return millis == 0 ? "" : Instant.ofEpochMilli(millis).toString();
  }
}
