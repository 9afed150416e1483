package io.rialto.chaos.check;

import io.rialto.client.cli.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@link Coverage} for people and for programs (docs/reference/json.md). */
public final class CoverageText {
  private static final int LINE_WIDTH = 100;

  /** The table's column headings. */
  public static final Row HEADINGS =
      new Row("method", false, "calls", "succeeded", "no result", "rejected");

  /**
   * A line of the table.
   *
   * @param isPart whether it counts some of the calls of the method above it
   */
  public record Row(
      String name,
      boolean isPart,
      String calls,
      String succeeded,
      String noResult,
      String rejected) {}

  private CoverageText() {}

  /** Each method, followed by its fields and its waits. */
  public static List<Row> rows(Coverage coverage) {
    List<Row> rows = new ArrayList<>();
    for (Coverage.Method method : coverage.methods()) {
      rows.add(row(method.name(), false, method.outcomes()));
      method.cases().forEach(it -> rows.add(row("with " + it.condition(), true, it.outcomes())));
      Coverage.Waits waits = method.waits();
      if (waits.asked() > 0) {
        rows.add(new Row("willing to wait", true, count(waits.asked()), "", "", ""));
        rows.add(new Row("waited", true, count(waits.held()), "", "", ""));
        rows.add(new Row("woken by a change", true, count(waits.woken()), "", "", ""));
      }
    }
    return rows;
  }

  private static Row row(String name, boolean isPart, Coverage.Outcomes outcomes) {
    return new Row(
        name,
        isPart,
        count(outcomes.calls()),
        count(outcomes.succeeded()),
        count(outcomes.noResult()),
        outcomes.rejected().entrySet().stream()
            .map(reason -> count(reason.getValue()) + " " + reason.getKey())
            .collect(Collectors.joining(", ")));
  }

  /** The table, and what the load leaves out; several lines, each ended. */
  public static String table(Coverage coverage) {
    List<Row> rows = new ArrayList<>(rows(coverage));
    rows.add(0, HEADINGS);
    int width = rows.stream().mapToInt(row -> indented(row).length()).max().orElseThrow();
    StringBuilder text = new StringBuilder();
    for (Row row : rows) {
      String line =
          String.format(
              Locale.ROOT,
              "%-" + width + "s %9s %10s %10s  %s",
              indented(row),
              row.calls(),
              row.succeeded(),
              row.noResult(),
              row.rejected());
      text.append(line.stripTrailing()).append(System.lineSeparator());
    }
    return coverage.notInLoad().isEmpty() ? text.toString() : text + wrapped(notInLoad(coverage));
  }

  private static String indented(Row row) {
    return row.isPart() ? "  " + row.name() : row.name();
  }

  /** A sentence. */
  public static String notInLoad(Coverage coverage) {
    return "Not part of this load, and so not checked: "
        + String.join(", ", coverage.notInLoad())
        + ".";
  }

  private static String wrapped(String sentence) {
    return sentence.replaceAll("(.{1," + LINE_WIDTH + "})(?: |$)", "$1" + System.lineSeparator());
  }

  /** What belongs next to a verdict; several lines, each ended, or none. */
  public static String gaps(Coverage coverage) {
    return coverage.gaps().stream()
        .map(gap -> "  NOT COVERED: " + line(gap) + System.lineSeparator())
        .collect(Collectors.joining());
  }

  /** What is missing, and whether it is accepted or how it can be. */
  public static String line(Coverage.Gap gap) {
    return gap.text()
        + (gap.isAllowed() ? " (allowed)" : " (--allow-gap " + gap.name() + " accepts this)");
  }

  /** One object. Released scripts read {@code gaps} as sentences, so the names stand apart. */
  public static JsonNode json(Coverage coverage) {
    ObjectNode json = Json.MAPPER.valueToTree(coverage);
    ArrayNode texts = json.putArray("gaps");
    coverage.gaps().forEach(gap -> texts.add(gap.text()));
    ArrayNode open = json.putArray("openGaps");
    coverage.openGaps().forEach(gap -> open.add(gap.name()));
    return json;
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
