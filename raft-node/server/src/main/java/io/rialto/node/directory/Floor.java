package io.rialto.node.directory;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Where a node without its log stands in for the one that it was: a log that reaches the entry
 * (term, logIndex) holds everything that the node had acknowledged.
 *
 * @param currentTerm the term in which the node starts; at least the entry's
 */
public record Floor(long term, long logIndex, long currentTerm) {

  public Floor {
    currentTerm = Math.max(term, currentTerm);
  }

  public static Floor at(long term, long logIndex) {
    return new Floor(term, logIndex, term);
  }

  /** Stored beside the numbers, because one flipped bit would turn them into a lower floor. */
  public String checksum() {
    CRC32C checksum = new CRC32C();
    checksum.update(
        (term + " " + logIndex + " " + currentTerm).getBytes(StandardCharsets.US_ASCII));
    return Long.toHexString(checksum.getValue());
  }
}
