package io.rialto.chaos.chart;

import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Panels of lines above one another, with a common x axis from 0.
 *
 * @param xs ascending; each line has a value for each, or NaN for a gap
 */
public record LineChart(String title, String xLabel, List<Double> xs, List<Panel> panels) {
  private static final double WIDTH = 760;
  private static final double LEFT = 64;
  private static final double RIGHT = WIDTH - 24;
  private static final double TOP = 28;
  private static final double PANEL_HEIGHT = 150;
  private static final double PLOT_HEIGHT = 104;
  private static final double LEGEND_STEP = 130;

  /** Lines with one unit. */
  public record Panel(String unit, List<Line> lines) {
    public Panel {
      FigureStyle.requireFew(lines.size() + 1);
    }
  }

  public record Line(String name, List<Double> values) {}

  /** An SVG file. */
  public String svg() {
    double bottom = TOP + panels.size() * PANEL_HEIGHT;
    Svg svg = Svg.ofFile(WIDTH, bottom + 32, title, FigureStyle.TEXT);
    svg.box(0, 0, WIDTH, bottom + 32, "ground", "").label(LEFT, 20, "start", "title", title);
    Scale x = scale(xs.stream().mapToDouble(Double::doubleValue));
    for (int i = 0; i < panels.size(); i++) {
      draw(svg, panels.get(i), x, TOP + (i + 1) * PANEL_HEIGHT - 8);
    }
    x.ticks()
        .forEach(tick -> svg.label(at(x, tick.value()), bottom + 8, "middle", "tick", tick.text()));
    return svg.label((LEFT + RIGHT) / 2, bottom + 24, "middle", "name", xLabel).text();
  }

  private static Scale scale(DoubleStream values) {
    return Scale.even(values.filter(value -> value > 0).max().orElse(1));
  }

  private static double at(Scale x, double value) {
    return LEFT + x.share(value) * (RIGHT - LEFT);
  }

  private void draw(Svg svg, Panel panel, Scale x, double base) {
    Scale y =
        scale(
            panel.lines().stream()
                .flatMap(line -> line.values().stream())
                .mapToDouble(Double::doubleValue));
    for (Scale.Tick tick : y.ticks()) {
      double height = base - y.share(tick.value()) * PLOT_HEIGHT;
      svg.line(LEFT, height, RIGHT, height, "grid")
          .label(LEFT - 6, height + 4, "end", "tick", tick.text());
    }
    double head = base - PLOT_HEIGHT - 12;
    svg.label(LEFT, head, "start", "name", panel.unit());
    for (int i = 0; i < panel.lines().size(); i++) {
      Line line = panel.lines().get(i);
      double left = RIGHT - (panel.lines().size() - i) * LEGEND_STEP;
      svg.box(left, head - 9, 10, 10, "key" + (i + 1), "")
          .label(left + 14, head, "start", "legend", line.name())
          .path("curve" + (i + 1), steps(line.values(), x, y, base));
    }
  }

  private String steps(List<Double> values, Scale x, Scale y, double base) {
    StringBuilder steps = new StringBuilder();
    for (int i = 0; i < xs.size(); i++) {
      if (!values.get(i).isNaN()) {
        steps
            .append(i == 0 || values.get(i - 1).isNaN() ? 'M' : 'L')
            .append(Svg.number(at(x, xs.get(i))))
            .append(' ')
            .append(Svg.number(base - y.share(values.get(i)) * PLOT_HEIGHT));
      }
    }
    return steps.toString();
  }
}
