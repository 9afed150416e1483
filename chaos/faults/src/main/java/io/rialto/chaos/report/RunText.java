package io.rialto.chaos.report;

import io.rialto.chaos.check.CoverageText;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.report.RunReport.Break;
import io.rialto.chaos.report.RunReport.Violation;
import io.rialto.chaos.terminal.Lettering;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a run came to, on a terminal. */
public final class RunText {

  private static final int VIOLATIONS_SHOWN = 10;
  private static final int KIND_WIDTH_MIN = 22;

  private final Lettering lettering;

  /**
   * @param colours whether the reader is a terminal
   * @param symbols whether its character set has check marks
   */
  public RunText(boolean colours, boolean symbols) {
    this.lettering = new Lettering(colours, symbols);
  }

  /** The faults, what must hold, and the verdict; several lines, each ended. */
  public String text(RunReport report, Path page) {
    StringBuilder text = new StringBuilder(System.lineSeparator());
    text.append(faults(report)).append(System.lineSeparator());
    text.append(LongOutageList.text(report.availability())).append(System.lineSeparator());
    text.append(CoverageText.table(report.coverage())).append(System.lineSeparator());
    report
        .claims()
        .forEach(
            claim -> text.append(lettering.line(claim.holds(), claim.printed(), claim.detail())));
    report.violations().stream()
        .limit(VIOLATIONS_SHOWN)
        .forEach(violation -> text.append(lines(violation)));
    int described = report.violations().size();
    long more = report.totals().violations() - Math.min(described, VIOLATIONS_SHOWN);
    if (more > 0) {
      line(
          text,
          "    and %,d more; the report describes %,d of all %,d",
          more,
          described,
          report.totals().violations());
    }
    text.append(System.lineSeparator());
    text.append(lettering.conclusion(report.judgement() == Judgement.PASS, words(report)));
    line(
        text,
        " (%,d operations, %,d %s of %d %s, %.0f s, seed %d)",
        report.totals().operations(),
        report.faults().size(),
        report.faults().size() == 1 ? "fault" : "faults",
        report.kinds(),
        report.kinds() == 1 ? "kind" : "kinds",
        report.elapsedMillis() / 1000.0,
        report.settings().seed());
    text.append(CoverageText.gaps(report.coverage()));
    line(text, "The report: %s", page);
    return text.toString();
  }

  private static String words(RunReport report) {
    return switch (report.judgement()) {
      case PASS -> "PASS: nothing was lost, nothing was doubled.";
      case FAIL -> "FAIL: a guarantee was violated.";
      case UNKNOWN ->
          report.lacksOnlyCoverage()
              ? "UNKNOWN: nothing bad was seen, but the coverage has gaps."
              : "UNKNOWN: nothing bad was seen, and that is not enough.";
    };
  }

  /** A table of kinds: how often, and for how long nobody was answered. */
  private static String faults(RunReport report) {
    Map<String, List<Break>> kinds =
        report.faults().stream()
            .collect(Collectors.groupingBy(Break::kind, TreeMap::new, Collectors.toList()));
    StringBuilder text = new StringBuilder();
    int width =
        Stream.concat(kinds.keySet().stream(), report.lacking().keySet().stream())
            .mapToInt(String::length)
            .reduce(KIND_WIDTH_MIN, Math::max);
    String kindColumn = "%-" + width + "s";
    line(text, kindColumn + " %6s %22s", "fault", "times", "longest unavailable");
    kinds.forEach(
        (kind, faults) -> {
          long longest = faults.stream().mapToLong(Break::unavailableMillis).max().orElse(0);
          line(text, kindColumn + " %6d %19d ms", kind, faults.size(), longest);
        });
    report.lacking().forEach((kind, why) -> line(text, kindColumn + " %6s  %s", kind, "-", why));
    return text.toString();
  }

  private static String lines(Violation violation) {
    StringBuilder text = new StringBuilder();
    line(text, "    %s: %s", violation.kind(), violation.text());
    violation.operations().forEach(operation -> line(text, "      %s", operation));
    return text.toString();
  }

  private static void line(StringBuilder text, String format, Object... values) {
    text.append(String.format(Locale.ROOT, format, values)).append(System.lineSeparator());
  }
}
