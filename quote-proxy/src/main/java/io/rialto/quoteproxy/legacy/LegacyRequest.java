package io.rialto.quoteproxy.legacy;

import java.nio.charset.StandardCharsets;

/**
 * What the legacy source is asked.
 *
 * @param symbol in upper case
 * @param user for whom, as the trading rules' values have it: no blank, no comma
 */
public record LegacyRequest(String symbol, String user, FetchTerms terms) {

  public LegacyRequest(String symbol, String user) {
    this(symbol, user, FetchTerms.DEFAULT);
  }

  /** The request as it goes over the wire. */
  byte[] line() {
    return (symbol + "," + user + "\n").getBytes(StandardCharsets.US_ASCII);
  }
}
