package io.rialto.node;

import java.util.List;

/**
 * The part that this run takes of a test tagged {@code sliced}, which is too long for one CI run.
 * {@code .ci/run} sets the properties; without them, the part is the whole.
 */
public final class Share {
  public static final int INDEX = Integer.getInteger("rialto.share", 0);
  public static final int COUNT = Integer.getInteger("rialto.shares", 1);

  private Share() {}

  /** Consecutive cases; each belongs to exactly one share. */
  public static <T> List<T> of(List<T> cases) {
    return cases.subList(cases.size() * INDEX / COUNT, cases.size() * (INDEX + 1) / COUNT);
  }
}
