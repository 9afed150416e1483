package io.rialto.node.machine.chassis;

/** What makes a {@link LogIn} an API key. The name is unique among its user's valid keys. */
public record ApiKey(String name, boolean mayTrade) {
  public static final String READ = "read";
  public static final String TRADE = "trade";

  /** Why a key was not created or revoked. Clients see these names. */
  public enum Rejection implements Body {
    KEY_EXISTS,
    KEY_LIMIT,
    UNKNOWN_KEY
  }

  public String scope() {
    return mayTrade ? TRADE : READ;
  }
}
