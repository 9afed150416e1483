package io.rialto.node.health;

import java.util.Arrays;
import java.util.Optional;

/** Numbers as the kernel writes them. */
final class Numbers {

  private Numbers() {}

  static Optional<Long> whole(String word) {
    try {
      return Optional.of(Long.parseLong(word.trim()));
    } catch (NumberFormatException other) {
      return Optional.empty();
    }
  }

  /** The words from one on, up to the first that is no whole number. */
  static long[] wholes(String[] words, int from) {
    return Arrays.stream(words, Math.min(from, words.length), words.length)
        .map(Numbers::whole)
        .takeWhile(Optional::isPresent)
        .mapToLong(Optional::get)
        .toArray();
  }

  /** A finite one. */
  static Optional<Double> decimal(String word) {
    try {
      return Optional.of(Double.parseDouble(word.trim())).filter(Double::isFinite);
    } catch (NumberFormatException other) {
      return Optional.empty();
    }
  }
}
