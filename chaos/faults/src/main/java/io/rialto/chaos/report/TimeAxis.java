package io.rialto.chaos.report;

import io.rialto.chaos.chart.Svg;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The time that all charts of a page share, from left to right. */
final class TimeAxis {

  static final double WIDTH = 1120;
  static final double LEFT = 132;
  static final double RIGHT = WIDTH - 12;

  private static final int TICKS_MAX = 12;
  private static final long[] STEPS_SECONDS = {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800};

  private final long startMillis;
  private final long endMillis;

  TimeAxis(long endMillis) {
    this(0, endMillis);
  }

  /** A part of the run. */
  TimeAxis(long startMillis, long endMillis) {
    this.startMillis = startMillis;
    this.endMillis = Math.max(startMillis + 1, endMillis);
  }

  /** Whether any of a stretch lies on this axis. */
  boolean shows(long fromMillis, long toMillis) {
    return fromMillis < endMillis && toMillis > startMillis;
  }

  /** A moment of the run, written as the axis writes it. */
  static String moment(long millis) {
    return millis < 120_000 ? Svg.number(millis / 1000.0) + " s" : minutes(millis / 1000);
  }

  private static String minutes(long second) {
    return String.format(Locale.ROOT, "%d:%02d", second / 60, second % 60);
  }

  double x(long millis) {
    double share =
        Math.max(0, Math.min(1, (double) (millis - startMillis) / (endMillis - startMillis)));
    return LEFT + share * (RIGHT - LEFT);
  }

  /** How wide a stretch is, and wide enough to be seen. */
  double width(long fromMillis, long toMillis) {
    return Math.max(1.5, x(toMillis) - x(fromMillis));
  }

  private List<Long> ticks() {
    long step = STEPS_SECONDS[STEPS_SECONDS.length - 1];
    for (int i = STEPS_SECONDS.length - 1; i >= 0; i--) {
      if ((endMillis - startMillis) / 1000 / STEPS_SECONDS[i] <= TICKS_MAX) {
        step = STEPS_SECONDS[i];
      }
    }
    List<Long> ticks = new ArrayList<>();
    long first = (startMillis + step * 1000 - 1) / (step * 1000) * step;
    for (long second = first; second * 1000 <= endMillis; second += step) {
      ticks.add(second);
    }
    return ticks;
  }

  /** Thin upright lines over a chart's whole height. */
  void grid(Svg svg, double top, double bottom) {
    for (long second : ticks()) {
      double x = x(second * 1000);
      svg.line(x, top, x, bottom, "grid");
    }
  }

  void labels(Svg svg, double y) {
    for (long second : ticks()) {
      svg.label(x(second * 1000), y, "middle", "tick", moment(second * 1000));
    }
  }
}
