package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * One log-in of a user, known by the SHA-256 of its secret, in hex. It counts while its user has
 * the version that it was made with. Times are milliseconds of log time.
 *
 * @param usedMillis when it was used last, to {@link MachineLimits#LOG_IN_USE_MILLIS}
 * @param endMillis the last millisecond at which it counts
 * @param life the cluster incarnation that made it; 0 before storage format 7. A token names one
 *     too, but its holder can edit that.
 * @param key null unless it is an API key
 */
public record LogIn(
    String secret,
    long version,
    long madeMillis,
    long usedMillis,
    long endMillis,
    long life,
    ApiKey key) {

  static LogIn decode(String secret, byte[] row) {
    RowDecoder value = new RowDecoder(row);
    LogIn logIn =
        new LogIn(
            secret,
            value.number(),
            value.number(),
            value.number(),
            value.number(),
            value.isAtEnd() ? 0 : value.number(),
            value.isAtEnd() ? null : new ApiKey(value.text(), value.byte1() != 0));
    value.end();
    return logIn;
  }

  byte[] encode() {
    RowEncoder row =
        new RowEncoder().number(version).number(madeMillis).number(usedMillis).number(endMillis);
    if (life != 0) {
      row.number(life);
    }
    if (key != null) {
      row.text(key.name()).byte1(key.mayTrade() ? 1 : 0);
    }
    return row.toBytes();
  }

  /** After a rewind of log time, that can be before it was made. */
  LogIn usedAt(long millis) {
    return new LogIn(secret, version, Math.min(madeMillis, millis), millis, endMillis, life, key);
  }

  /** Whether a use at this time is worth noting. */
  public boolean isUseWorthNoting(long logTimeMillis) {
    return logTimeMillis - usedMillis >= ChassisLimits.LOG_IN_USE_MILLIS;
  }

  boolean countsFor(User user, long logTimeMillis, long clusterLife) {
    return version == user.version()
        && !user.isDisabled()
        && logTimeMillis <= endMillis
        && (life == 0 || life == clusterLife);
  }
}
