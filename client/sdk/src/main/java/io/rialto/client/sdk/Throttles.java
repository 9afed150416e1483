package io.rialto.client.sdk;

import java.util.HashMap;
import java.util.Map;

/** A client's throttles, by login and limit. Usually there is none. Loop thread only. */
final class Throttles {

  /** The limits of a tier, in the order in which a call waits for them. */
  enum Limit {
    /** Holds only the calls that it has refused: others may need no price, or find it cached. */
    LOOKUPS,
    /** Holds all commands. */
    COMMANDS
  }

  private record Key(String login, Limit limit) {
    /** Without the login, which is a token. */
    @Override
    public String toString() {
      return limit.name();
    }
  }

  private final Map<Key, Throttle> throttles = new HashMap<>();
  private long calls;

  boolean isEmpty() {
    return throttles.isEmpty();
  }

  /** Numbers calls in the order in which they begin. */
  long nextOrder() {
    return calls++;
  }

  /** Null unless the limit holds calls of the wires' login. */
  Throttle find(Wires wires, Limit limit) {
    return throttles.get(new Key(wires.login(), limit));
  }

  Throttle open(Wires wires, Limit limit) {
    return throttles.computeIfAbsent(
        new Key(wires.login(), limit),
        key -> new Throttle(wires, limit, () -> throttles.remove(key)));
  }
}
