package io.rialto.chaos.experiments.figures;

import java.util.OptionalInt;

/**
 * How long the parts run.
 *
 * @param pairs of alternating runs of Rialto and etcd
 * @param seconds of a window; empty for each part's default
 * @param kills of the leader
 * @param accounts in the state that nodes restart with
 */
public record FigureSettings(
    int pairs, int warmUpSeconds, OptionalInt seconds, int kills, int accounts) {

  public FigureSettings {
    if (pairs < 1 || warmUpSeconds < 1 || seconds.orElse(1) < 1 || kills < 1 || accounts < 1) {
      throw new IllegalArgumentException(
          "--pairs, --warmup, --seconds, --kills and --accounts must be 1 or more");
    }
  }
}
