package io.rialto.chaos.report;

import io.rialto.chaos.chart.Svg;
import io.rialto.chaos.report.Availability.Lane;
import io.rialto.chaos.report.Availability.LongOutage;
import io.rialto.chaos.report.Availability.QuorumLoss;
import io.rialto.chaos.report.Availability.Span;
import io.rialto.chaos.report.Availability.State;
import io.rialto.chaos.report.RunReport.Break;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A lane for each node, with its states and below them its faults, and rows for the times without a
 * quorum and the long outages. States differ in shape and label as well as in colour.
 */
final class LaneChart {

  private static final double BAR = 16;
  private static final double FAULT_BAR = 12;
  private static final double GAP = 5;
  private static final double LETTER_WIDTH = 6.2;
  private static final double KEY_WIDTH = 20;
  private static final double KEY_ROW = 21;

  private final RunReport report;
  private final Availability availability;
  private final TimeAxis axis;
  private final Set<State> drawn = EnumSet.noneOf(State.class);

  LaneChart(RunReport report, TimeAxis axis) {
    this.report = report;
    this.availability = report.availability();
    this.axis = axis;
  }

  String svg() {
    List<Lane> lanes = availability.lanes();
    List<List<List<Break>>> faults = lanes.stream().map(this::faultRows).toList();
    double lanesBottom = faults.stream().mapToDouble(LaneChart::height).sum();
    double row = BAR + 2 * GAP;
    double bottom = lanesBottom + 2 * row;
    Svg svg =
        new Svg(
            TimeAxis.WIDTH,
            bottom + 28 + 2 * KEY_ROW,
            "Each node's role, term and faults, the times without a quorum, and long outages");
    axis.grid(svg, 0, bottom);
    quorumLosses(svg, lanesBottom);
    double top = 0;
    for (int i = 0; i < lanes.size(); i++) {
      name(svg, top, height(faults.get(i)), lanes.get(i).node());
      states(svg, top + GAP, lanes.get(i));
      faults(svg, top + GAP + BAR + 2, faults.get(i));
      top += height(faults.get(i));
    }
    name(svg, lanesBottom, row, "no quorum possible");
    name(svg, lanesBottom + row, row, "long outages");
    outages(svg, lanesBottom + row + GAP);
    axis.labels(svg, bottom + 16);
    key(svg, bottom + 28);
    return svg.text();
  }

  private static double height(List<List<Break>> faultRows) {
    return BAR + 2 * GAP + faultRows.size() * (FAULT_BAR + 2);
  }

  /** The faults that hit a node, in as few rows as keep them apart. */
  private List<List<Break>> faultRows(Lane lane) {
    List<List<Break>> rows = new ArrayList<>();
    for (Break fault : report.faults()) {
      if (fault.members().contains(lane.node())
          && axis.shows(fault.fromMillis(), fault.liftedMillis())) {
        int free = 0;
        while (free < rows.size() && end(rows.get(free)) > fault.fromMillis()) {
          free++;
        }
        if (free == rows.size()) {
          rows.add(new ArrayList<>());
        }
        rows.get(free).add(fault);
      }
    }
    return rows;
  }

  private static long end(List<Break> row) {
    return row.get(row.size() - 1).liftedMillis();
  }

  private static void name(Svg svg, double top, double height, String name) {
    svg.label(TimeAxis.LEFT - 8, top + GAP + 12, "end", "row", name);
    svg.line(0, top + height, TimeAxis.RIGHT, top + height, "rule");
  }

  private void states(Svg svg, double y, Lane lane) {
    // A state is drawn once per column, so that the width bounds the drawing of any run.
    Map<State, Double> drawnUntil = new EnumMap<>(State.class);
    for (Span span : lane.spans()) {
      double x = axis.x(span.fromMillis());
      double width = axis.width(span.fromMillis(), span.toMillis());
      if (axis.shows(span.fromMillis(), span.toMillis())
          && x + width >= drawnUntil.getOrDefault(span.state(), 0.0) + 1) {
        drawnUntil.put(span.state(), x + width);
        drawn.add(span.state());
        String words = words(span.state());
        String term = span.term() == 0 ? "" : Long.toString(span.term());
        String full = term.isEmpty() ? words : words + ", term " + term;
        String tip = lane.node() + ": " + full + when(span.fromMillis(), span.toMillis());
        shape(svg, span.state(), x, y, width, tip);
        String style = "on-" + span.state().word();
        if (span.state() == State.LEADER || span.state() == State.FOLLOWER) {
          label(svg, x, y + 12, width, style, full, words + " " + term, term);
        } else {
          label(svg, x, y + 12, width, style + " haloed", full, words);
        }
      }
    }
  }

  /** A node that takes part is a box, and one that does not is a line. */
  private static void shape(Svg svg, State state, double x, double y, double width, String tip) {
    svg.box(x, y, width, BAR, "state " + state.word(), tip);
    switch (state) {
      case DOWN, CRASHED, PAUSED, STARTING, UNKNOWN, REMOVED ->
          svg.line(x, y + BAR / 2, x + width, y + BAR / 2, "away " + state.word());
      case CANDIDATE -> svg.line(x, y + BAR, x + width, y, "mark");
      case VOTE_FLOOR -> svg.line(x, y + BAR - 1.5, x + width, y + BAR - 1.5, "mark floor");
      case LEADER, FOLLOWER, LEARNER, READ_REPLICA, EMPTY -> {}
    }
  }

  private static String words(State state) {
    return state == State.UNKNOWN ? "no answer" : state.word().replace('-', ' ');
  }

  private void faults(Svg svg, double top, List<List<Break>> rows) {
    double y = top;
    for (List<Break> row : rows) {
      for (Break fault : row) {
        double x = axis.x(fault.fromMillis());
        double width = axis.width(fault.fromMillis(), fault.liftedMillis());
        String tip =
            fault.kind() + ": " + fault.sentence() + when(fault.fromMillis(), fault.liftedMillis());
        svg.box(x, y, width, FAULT_BAR, "hit", tip);
      }
      for (int i = 0; i < row.size(); i++) {
        // A name may be longer than its bar, as long as it stays clear of the next.
        double x = axis.x(row.get(i).fromMillis());
        double next = i + 1 < row.size() ? axis.x(row.get(i + 1).fromMillis()) : TimeAxis.WIDTH;
        label(svg, x, y + 9.5, next - x, "on-hit", row.get(i).kind());
      }
      y += FAULT_BAR + 2;
    }
  }

  private void quorumLosses(Svg svg, double top) {
    for (QuorumLoss loss : availability.quorumLosses()) {
      if (axis.shows(loss.fromMillis(), loss.toMillis())) {
        double x = axis.x(loss.fromMillis());
        double width = axis.width(loss.fromMillis(), loss.toMillis());
        String causes = String.join(", ", loss.causes());
        String tip = "no quorum: " + causes + when(loss.fromMillis(), loss.toMillis());
        String length = LoadChart.duration((double) (loss.toMillis() - loss.fromMillis()));
        svg.box(x, 0, width, top + GAP, "quorum-band", "");
        svg.box(x, top + GAP, width, BAR, "no-quorum", tip);
        label(svg, x, top + GAP + 12, width, "on-dark", length + ": " + causes, length);
      }
    }
  }

  private void outages(Svg svg, double y) {
    for (LongOutage outage : availability.longOutages()) {
      if (axis.shows(outage.fromMillis(), outage.toMillis())) {
        double x = axis.x(outage.fromMillis());
        double width = axis.width(outage.fromMillis(), outage.toMillis());
        String tip =
            outage.word()
                + ": "
                + outage.explanation()
                + when(outage.fromMillis(), outage.toMillis());
        svg.box(x, y, width, BAR, outage.word(), tip);
        label(svg, x, y + 12, width, "on-" + outage.word(), outage.word());
        if (!outage.expected()) {
          svg.label(x - 2, y + 13, "end", "alarm", "!");
        }
      }
    }
  }

  /** Explains the states that occur, and the other marks. */
  private void key(Svg svg, double y) {
    double x = 0;
    for (State state : drawn) {
      shape(svg, state, x, y, KEY_WIDTH, "");
      x = keyWords(svg, x, y, words(state));
    }
    double below = y + KEY_ROW;
    svg.box(0, below + 2, KEY_WIDTH, FAULT_BAR, "hit", "");
    x = keyWords(svg, 0, below, "fault");
    svg.box(x, below, KEY_WIDTH, BAR, "no-quorum", "");
    x = keyWords(svg, x, below, "no quorum possible");
    svg.box(x, below, KEY_WIDTH, BAR, "expected", "");
    x = keyWords(svg, x, below, "expected outage");
    svg.label(x + 6, below + 13, "end", "alarm", "!");
    svg.box(x + 8, below, KEY_WIDTH, BAR, "suspicious", "");
    keyWords(svg, x + 8, below, "suspicious outage");
  }

  private static double keyWords(Svg svg, double x, double y, String words) {
    svg.label(x + KEY_WIDTH + 4, y + 12, "start", "tick", words);
    return x + KEY_WIDTH + 16 + words.length() * LETTER_WIDTH;
  }

  /** Writes the first of the choices that fits, if any does. */
  private static void label(
      Svg svg, double x, double y, double width, String style, String... choices) {
    for (String words : choices) {
      if (!words.isEmpty() && words.length() * LETTER_WIDTH + 5 <= width) {
        svg.label(x + 3, y, "start", "in " + style, words);
        return;
      }
    }
  }

  private static String when(long fromMillis, long toMillis) {
    return "; at "
        + TimeAxis.moment(fromMillis)
        + " for "
        + LoadChart.duration((double) (toMillis - fromMillis));
  }
}
