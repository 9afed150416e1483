package io.rialto.node.access;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Slows down password guessing. After a wrong password, that address gets no other try for that
 * account for a time that grows with the account's failures; its owner comes in from elsewhere as
 * ever, so nobody can lock somebody out. An address may be a gateway with many visitors, so its
 * failures at other accounts refuse nobody, and only delay the answers to wrong passwords.
 * Thread-safe.
 */
public final class LoginThrottle {

  /** The longest delay of the answer to a wrong password: well within one attempt of a client. */
  static final int WRONG_ANSWER_MILLIS_MAX = 1_000;

  /** The longest that an address waits for its next try at an account, after a wrong password. */
  private static final int WRONG_TRY_MILLIS_MAX = 10_000;

  /** For so long wrong tries count. */
  private static final int WRONG_TRIES_REMEMBERED_MILLIS = 15 * 60_000;

  /** Accounts and addresses whose wrong tries are counted. */
  private static final int WRONG_TRIES_KNOWN_MAX = 10_000;

  /** People mistype. */
  private static final int FREE_BY_ACCOUNT = 3;

  /** Many people may have one address. */
  private static final int FREE_BY_ADDRESS = 20;

  private record Tries(int count, long latestNanos, long heldUntilNanos) {}

  private final Map<String, Tries> tries =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Tries> eldest) {
          return size() > WRONG_TRIES_KNOWN_MAX;
        }
      };

  /** After how many milliseconds a caller from there may try that account; 0: now. */
  public synchronized long waitMillis(String account, String address) {
    Tries pair = tries.get(pair(account, address));
    return pair == null ? 0 : Math.max(0, millis(pair.heldUntilNanos() - System.nanoTime()));
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  /** One more wrong try; the milliseconds after which it is to be answered. */
  public synchronized long wrong(String account, String address) {
    long now = System.nanoTime();
    long byAccount = delayMillis(count(key(account), now) - FREE_BY_ACCOUNT);
    long byAddress = delayMillis(count("address " + address, now) - FREE_BY_ADDRESS);
    tries.put(
        pair(account, address), new Tries(0, now, now + TimeUnit.MILLISECONDS.toNanos(byAccount)));
    return Math.min(WRONG_ANSWER_MILLIS_MAX, Math.max(byAccount, byAddress));
  }

  private static String pair(String account, String address) {
    return key(account) + " " + address;
  }

  /** Logins ignore case. */
  private static String key(String account) {
    return "account " + account.toLowerCase(Locale.ROOT);
  }

  private int count(String who, long now) {
    Tries before = tries.remove(who);
    boolean isRecent =
        before != null && millis(now - before.latestNanos()) < WRONG_TRIES_REMEMBERED_MILLIS;
    int count = isRecent ? before.count() + 1 : 1;
    tries.put(who, new Tries(count, now, now));
    return count;
  }

  private static long delayMillis(int beyondFree) {
    return beyondFree <= 0
        ? 0
        : Math.min(WRONG_TRY_MILLIS_MAX, 100L << Math.min(beyondFree - 1, 10));
  }

  /** The account's owner is there. */
  public synchronized void right(String account) {
    tries.remove(key(account));
  }
}
