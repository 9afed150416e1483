package io.rialto.node.access.service;

import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.ShapeLimits;
import java.text.Normalizer;
import java.util.Optional;

/** Tells a person who chooses an invalid user name which one would do. */
final class NameAdvice {
  private static final String EXAMPLE = "ann_lee";

  private NameAdvice() {}

  /** As {@link CommandShape#checkUser}, with a suggestion. */
  static Optional<String> check(String name) {
    return CommandShape.checkUser(name)
        .map(
            fault ->
                fault
                    + "; use letters without accents, digits and plain punctuation, such as "
                    + suggestion(name));
  }

  /** It needs no quotes in a shell, and an invitation accepts it. It may be taken. */
  static String suggestion(String name) {
    String plain =
        Normalizer.normalize(shortened(name), Normalizer.Form.NFKD)
            .replaceAll("[\\s,]+", "_")
            .replaceAll("[^\\p{L}0-9._-]", "")
            .replaceAll("^(?:[._-]|prove-)+|_+$", "");
    return plain.matches("[\\w.-]+") ? shortened(plain) : EXAMPLE;
  }

  private static String shortened(String name) {
    return name.substring(0, Math.min(name.length(), ShapeLimits.USER_LENGTH_MAX));
  }
}
