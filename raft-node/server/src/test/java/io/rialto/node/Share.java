package io.rialto.node;

import java.util.List;

/**
 * The part that this run takes of a test tagged {@code sliced}, which is too long for a suite.
 * {@code -Drialto.slice=3/16} chooses the third of sixteen parts; without it, the part is the
 * whole.
 */
public final class Share {
  private static final String[] SLICE = System.getProperty("rialto.slice", "1/1").split("/", 2);
  public static final int INDEX = Integer.parseInt(SLICE[0]) - 1;
  public static final int COUNT = Integer.parseInt(SLICE[1]);

  private Share() {}

  /** Consecutive cases; each belongs to exactly one share. */
  public static <T> List<T> of(List<T> cases) {
    return cases.subList(cases.size() * INDEX / COUNT, cases.size() * (INDEX + 1) / COUNT);
  }
}
