package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * A login or an API key of a user. It becomes invalid when the user's version changes, as at a
 * change of password. Times are milliseconds of log time.
 *
 * @param secret the SHA-256 of the token's secret, in hex
 * @param version the user's version when the login was made
 * @param usedMillis its last use, with a resolution of {@link ChassisLimits#LOG_IN_USE_MILLIS}
 * @param endMillis the last millisecond at which it is valid
 * @param life the cluster incarnation that issued it; 0 before storage format 7. A token names one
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

  /** After a rewind of log time, a use can precede the creation, which then moves back too. */
  LogIn usedAt(long millis) {
    return new LogIn(secret, version, Math.min(madeMillis, millis), millis, endMillis, life, key);
  }

  /** Whether the recorded use is so old that a use at this time should be written to the log. */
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
