package io.rialto.quoteproxy;

/**
 * The two requests that the simulator adds to the legacy server's protocol. Neither has a comma, so
 * neither is a request for a quote, and a simulator of 0.4.0 answers both with {@link #COMPLAINT}.
 * quote-proxy/README.md shows a conversation.
 */
public final class PathProtocol {
  /** Asks for {@link #MARKET} or {@link #LEGACY}. */
  public static final String MODEL = "MODEL";

  /**
   * Is answered with {@link #LEGACY}, {@link #BUSY}, or {@link #MARKET} and the start. After the
   * last, the caller sends a {@link PathQuery} a line and then an empty line, and gets a line of
   * times and prices for each.
   */
  public static final String PATHS = "PATHS";

  public static final String MARKET = "market";
  public static final String LEGACY = "legacy";
  public static final String BUSY = "BUSY";
  public static final String COMPLAINT = "ERROR ";

  private PathProtocol() {}
}
