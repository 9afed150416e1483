package io.rialto.admin.cluster;

import java.util.List;
import java.util.Optional;

/**
 * What an upgrade would do to a custom state machine's schema.
 *
 * @param digest of the jar that would come into force; empty for trading
 * @param changes a line for each incompatible one
 * @param whyUnknown why the schemas could not be compared
 */
public record SchemaComparison(String digest, List<String> changes, Optional<String> whyUnknown) {

  static SchemaComparison unknown(String digest, String why) {
    return new SchemaComparison(digest, List.of(), Optional.of(why));
  }

  /** False also if that is unknown. */
  public boolean isCompatible() {
    return changes.isEmpty() && whyUnknown.isEmpty();
  }
}
