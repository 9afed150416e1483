package io.rialto.chaos.report;

import static io.rialto.chaos.chart.Svg.escaped;

import io.rialto.chaos.check.Coverage;
import io.rialto.chaos.check.CoverageText;

/** The parts of the page that say what a run has exercised. */
record CoverageSection(Coverage coverage) {

  /** For the header, next to the verdict; empty without gaps. */
  String gaps() {
    if (coverage.gaps().isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<p><b>Not covered:</b></p>\n");
    html.append("<ul>\n");
    coverage
        .gaps()
        .forEach(
            gap -> html.append("<li>").append(escaped(CoverageText.line(gap))).append("</li>\n"));
    return html.append("</ul>\n").toString();
  }

  /** A section with the outcomes of each method. */
  String table() {
    StringBuilder html = new StringBuilder("<section>\n");
    html.append("<h2>Outcomes by method</h2>\n<div class=\"wide\"><table>\n<thead>");
    html.append(row(CoverageText.HEADINGS, "th")).append("</thead>\n");
    CoverageText.rows(coverage).forEach(row -> html.append(row(row, "td")));
    html.append("</table></div>\n");
    if (!coverage.notInLoad().isEmpty()) {
      html.append("<p>").append(escaped(CoverageText.notInLoad(coverage))).append("</p>\n");
    }
    return html.append("</section>\n").toString();
  }

  private static String row(CoverageText.Row row, String tag) {
    return "<tr>"
        + cell(tag, row.isPart() ? " class=\"part\"" : "", row.name())
        + cell(tag, " class=\"n\"", row.calls())
        + cell(tag, " class=\"n\"", row.succeeded())
        + cell(tag, " class=\"n\"", row.noResult())
        + cell(tag, "", row.rejected())
        + "</tr>\n";
  }

  private static String cell(String tag, String attributes, String text) {
    return "<" + tag + attributes + ">" + escaped(text) + "</" + tag + ">";
  }
}
