package io.rialto.chaos.report;

import static io.rialto.chaos.chart.Svg.escaped;

import io.rialto.chaos.report.Availability.LongOutage;
import java.util.List;
import java.util.Locale;

/** The long outages with their explanations, for the page and for a terminal. */
final class LongOutageList {

  static final int ROWS_MAX = 100;
  static final int CLOSE_UPS_MAX = 12;
  private static final int LINES_MAX = 5;

  /** In a longer run than this, the lanes are too dense to show an outage. */
  private static final long READABLE_MILLIS = 180_000;

  private static final long MARGIN_MILLIS = 15_000;

  private LongOutageList() {}

  static String html(RunReport report) {
    Availability availability = report.availability();
    StringBuilder html = new StringBuilder("<p><b>").append(availability.summary());
    html.append("</b> An outage is expected while the faults leave no quorum or take the leader,");
    html.append(" and for ").append(LoadChart.duration(Availability.ELECTION_MILLIS));
    html.append(" more, for the election. A suspicious one does not change the verdict.</p>\n");
    List<LongOutage> shown = availability.worstOutages(ROWS_MAX);
    if (shown.isEmpty()) {
      return html.toString();
    }
    List<LongOutage> enlarged =
        availability.worstOutages(report.elapsedMillis() > READABLE_MILLIS ? CLOSE_UPS_MAX : 0);
    html.append("<div class=\"wide\"><table class=\"long-outages\">\n<thead><tr><th>at</th>");
    html.append("<th class=\"n\">no answer for</th><th>outage</th><th>why</th></tr></thead>\n");
    for (LongOutage outage : shown) {
      html.append("<tr><td class=\"n\">").append(TimeAxis.moment(outage.fromMillis()));
      html.append("</td><td class=\"n\">").append(length(outage));
      html.append("</td><td class=\"is-").append(outage.word()).append("\">").append(outage.word());
      html.append("</td><td>").append(escaped(outage.explanation())).append("</td></tr>\n");
      if (enlarged.contains(outage)) {
        html.append(
            "<tr class=\"close-up\"><td colspan=\"4\"><details><summary>Close-up</summary>");
        html.append(closeUp(report, outage)).append("</details></td></tr>\n");
      }
    }
    html.append("</table></div>\n");
    int more = availability.longOutages().size() - shown.size();
    if (more > 0) {
      html.append("<p>").append(more).append(" more are in report.json.</p>\n");
    }
    return html.toString();
  }

  private static String closeUp(RunReport report, LongOutage outage) {
    long from = Math.max(0, outage.fromMillis() - MARGIN_MILLIS);
    long to = Math.min(report.elapsedMillis(), outage.toMillis() + MARGIN_MILLIS);
    return new LaneChart(report, new TimeAxis(from, to)).svg();
  }

  /** Several lines, each ended. */
  static String text(Availability availability) {
    StringBuilder text = new StringBuilder(availability.summary()).append(System.lineSeparator());
    List<LongOutage> shown = availability.worstOutages(LINES_MAX);
    for (LongOutage outage : shown) {
      text.append(
          String.format(
              Locale.ROOT,
              "  at %s for %s, %s: %s%n",
              TimeAxis.moment(outage.fromMillis()),
              length(outage),
              outage.word(),
              outage.explanation()));
    }
    int more = availability.longOutages().size() - shown.size();
    if (more > 0) {
      text.append(String.format(Locale.ROOT, "  and %,d more: see the report%n", more));
    }
    return text.toString();
  }

  private static String length(LongOutage outage) {
    return LoadChart.duration((double) outage.lengthMillis());
  }
}
