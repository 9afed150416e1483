package io.rialto.chaos.report;

import io.rialto.chaos.chart.Svg;
import io.rialto.chaos.report.RunReport.Break;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was broken when. */
final class EventChart {

  private static final double ROW = 24;
  private static final double BAR = 15;
  private static final double TOP = 6;

  private final RunReport report;
  private final TimeAxis axis;

  EventChart(RunReport report, TimeAxis axis) {
    this.report = report;
    this.axis = axis;
  }

  /** A row for each kind of fault: solid while broken, faint until all was whole again. */
  String faults() {
    Map<String, List<Break>> rows = new LinkedHashMap<>();
    for (Break fault : report.faults()) {
      rows.computeIfAbsent(fault.kind(), unused -> new ArrayList<>()).add(fault);
    }
    Svg svg = frame(rows.size(), "What was broken, and when");
    int row = 0;
    for (Map.Entry<String, List<Break>> kind : rows.entrySet()) {
      rowName(svg, row, kind.getKey());
      for (Break fault : kind.getValue()) {
        double lifted = axis.x(fault.liftedMillis());
        svg.box(
            lifted,
            y(row),
            axis.width(fault.liftedMillis(), fault.recoveredMillis()),
            BAR,
            "recovering",
            "recovering for "
                + LoadChart.duration((double) (fault.recoveredMillis() - fault.liftedMillis())));
        svg.box(
            axis.x(fault.fromMillis()),
            y(row),
            axis.width(fault.fromMillis(), fault.liftedMillis()),
            BAR,
            "fault",
            fault.sentence()
                + ", for "
                + LoadChart.duration((double) (fault.liftedMillis() - fault.fromMillis())));
      }
      row++;
    }
    return finished(svg, rows.size());
  }

  private Svg frame(int rows, String label) {
    Svg svg = new Svg(TimeAxis.WIDTH, TOP + rows * ROW + 24, label);
    axis.grid(svg, TOP, TOP + rows * ROW);
    return svg;
  }

  private static void rowName(Svg svg, int row, String name) {
    svg.label(TimeAxis.LEFT - 8, y(row) + 11.5, "end", "row", name);
    double under = TOP + (row + 1) * ROW;
    svg.line(0, under, TimeAxis.RIGHT, under, "grid");
  }

  private String finished(Svg svg, int rows) {
    axis.labels(svg, TOP + rows * ROW + 18);
    return svg.text();
  }

  private static double y(int row) {
    return TOP + row * ROW + (ROW - BAR) / 2;
  }
}
