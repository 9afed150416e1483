package io.rialto.chaos.experiments;

import java.util.List;

/** A table for people: words stand on the left of their column, figures on the right. */
public final class MarkdownTable {

  private final StringBuilder text = new StringBuilder();
  private final int columns;

  /**
   * @param words how many columns on the left hold words; the others hold figures
   */
  public MarkdownTable(int words, String... heads) {
    columns = heads.length;
    line(List.of(heads));
    text.append('|');
    for (int column = 0; column < columns; column++) {
      text.append(column < words ? "---|" : "---:|");
    }
    text.append('\n');
  }

  public MarkdownTable row(String... cells) {
    if (cells.length != columns) {
      throw new IllegalArgumentException(cells.length + " cells in " + columns + " columns");
    }
    line(List.of(cells));
    return this;
  }

  private void line(List<String> cells) {
    text.append('|');
    cells.forEach(cell -> text.append(' ').append(cell).append(" |"));
    text.append('\n');
  }

  /** The table, its last line ended. */
  public String text() {
    return text.toString();
  }
}
