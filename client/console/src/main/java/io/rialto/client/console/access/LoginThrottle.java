package io.rialto.client.console.access;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.LruMap;
import java.util.Locale;
import java.util.Map;

/**
 * Limits failed logins by the visitor's address. A node sees one address for all visitors, and
 * after a wrong password it holds that account back for all of them; so few guesses must reach it.
 * There are two token buckets, one for the address and one for the address and the account. An
 * attempt is charged when it begins, so that parallel guesses count. Thread-safe.
 */
final class LoginThrottle {

  /** User names are no longer. */
  private static final int NAME_CHARS_MAX = 64;

  private final Buckets byAddress =
      new Buckets(ConsoleLimits.ADDRESS_FAILURES_MAX, ConsoleLimits.ADDRESS_FAILURE_MILLIS);
  private final Buckets byAccount =
      new Buckets(ConsoleLimits.ACCOUNT_FAILURES_MAX, ConsoleLimits.ACCOUNT_FAILURE_MILLIS);

  /**
   * @param nowMillis of a monotonic clock
   */
  synchronized boolean tryAcquire(String address, String user, long nowMillis) {
    String pair = pair(address, user);
    if (waitMillis(address, user, nowMillis) > 0) {
      return false;
    }
    byAddress.take(address, nowMillis);
    byAccount.take(pair, nowMillis);
    return true;
  }

  /** How long until the next attempt is allowed; 0 if it is now. */
  synchronized long waitMillis(String address, String user, long nowMillis) {
    return Math.max(
        byAddress.waitMillis(address, nowMillis),
        byAccount.waitMillis(pair(address, user), nowMillis));
  }

  /** The attempt was no wrong guess. */
  synchronized void refund(String address, String user) {
    byAddress.refund(address);
    byAccount.refund(pair(address, user));
  }

  private static String pair(String address, String user) {
    return address
        + " "
        + user.substring(0, Math.min(user.length(), NAME_CHARS_MAX)).toLowerCase(Locale.ROOT);
  }

  /** Each is kept as the time at which it is full again. */
  private static final class Buckets {
    private final Map<String, Long> fullMillis = new LruMap<>();
    private final long capacity;
    private final long refillMillis;
    private long takenMillis;

    Buckets(long capacity, long refillMillis) {
      this.capacity = capacity;
      this.refillMillis = refillMillis;
    }

    long waitMillis(String key, long nowMillis) {
      return Math.max(
          0, fullMillis.getOrDefault(key, nowMillis) - nowMillis - (capacity - 1) * refillMillis);
    }

    void take(String key, long nowMillis) {
      takenMillis = nowMillis;
      fullMillis.put(
          key, Math.max(fullMillis.getOrDefault(key, nowMillis), nowMillis) + refillMillis);
    }

    /** A full bucket is forgotten, or attempts that cost nothing would evict the others. */
    void refund(String key) {
      fullMillis.computeIfPresent(
          key,
          (same, millis) -> millis - refillMillis <= takenMillis ? null : millis - refillMillis);
    }
  }
}
