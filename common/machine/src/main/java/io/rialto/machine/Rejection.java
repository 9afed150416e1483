package io.rialto.machine;

import java.util.Objects;

/** A rule has failed, and nothing changes. The caller is told RULE_FAILED. */
public final class Rejection extends Exception {
  private static final long serialVersionUID = 1L;

  /** With the rule and the figures behind it, for people: the same words on every node. */
  public Rejection(String why) {
    super(Objects.requireNonNull(why), null, false, false);
  }
}
