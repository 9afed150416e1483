package io.rialto.chaos.bench;

import io.rialto.chaos.bench.outcome.SustainedFigures;
import java.util.Locale;

/** Figures for people: a line each, behind its name. Not thread-safe. */
final class FigureTable {

  private final StringBuilder text = new StringBuilder();
  private final int nameWidth;

  FigureTable(int nameWidth) {
    this.nameWidth = nameWidth;
  }

  /** A line; {@code format} as {@link String#format} has it. */
  FigureTable row(String name, String format, Object... values) {
    String figures = String.format(Locale.ROOT, format, values);
    text.append(String.format(Locale.ROOT, "  %-" + nameWidth + "s %s%n", name, figures));
    return this;
  }

  FigureTable load(SustainedFigures load) {
    return row(
        "under load",
        "%,d commands acknowledged at %,d a second; lost: %d, duplicated: %d",
        load.acknowledged(),
        load.commandsPerSecond(),
        load.lost(),
        load.doubled());
  }

  FigureTable replicas(boolean agree) {
    return row("replicas", agree ? "hold identical state" : "DIFFER");
  }

  /** All lines, each ended. */
  @Override
  public String toString() {
    return text.toString();
  }
}
