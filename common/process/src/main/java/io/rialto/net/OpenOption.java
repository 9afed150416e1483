package io.rialto.net;

import picocli.CommandLine.Option;

/**
 * The operator's consent that a node or quote proxy serves the network unprotected. A variable can
 * give it too, because a release that lacks the option ignores the variable.
 */
public final class OpenOption {
  /** Has the effect of {@code --open} if its value is {@code true}. */
  public static final String VARIABLE = "RIALTO_OPEN";

  @Option(
      names = "--open",
      description =
          "Trust everyone who can connect: listen beyond loopback without TLS. A node with TLS"
              + " then asks for no certificate while authentication is disabled. RIALTO_OPEN=true"
              + " does the same.")
  private boolean isGiven;

  /** Whether the option or the variable is set. */
  public boolean isOpen() {
    return isGiven || "true".equals(System.getenv(VARIABLE));
  }

  /**
   * Call it before binding an address beyond loopback without TLS.
   *
   * @param address as the message is to name it
   * @throws IllegalArgumentException unless the operator has consented
   */
  public void requireForPlainText(String address) {
    if (!isOpen()) {
      throw new IllegalArgumentException(
          address
              + " is beyond loopback, where anyone could connect without TLS. Give --tls DIR (see"
              + " `rialto certs`), or, if you trust the whole network, --open or "
              + VARIABLE
              + "=true");
    }
  }
}
