package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * One log-in of a user, known by the SHA-256 of its secret, in hex. It counts while its user has
 * the version that it was made with. Times are milliseconds of log time.
 *
 * @param usedMillis when it was used last, to {@link MachineLimits#LOG_IN_USE_MILLIS}
 * @param endMillis the last millisecond at which it counts
 */
public record LogIn(String secret, long version, long madeMillis, long usedMillis, long endMillis) {

  static LogIn decode(String secret, byte[] row) {
    RowDecoder value = new RowDecoder(row);
    LogIn logIn = new LogIn(secret, value.number(), value.number(), value.number(), value.number());
    value.end();
    return logIn;
  }

  byte[] encode() {
    return new RowEncoder()
        .number(version)
        .number(madeMillis)
        .number(usedMillis)
        .number(endMillis)
        .toBytes();
  }

  LogIn usedAt(long millis) {
    return new LogIn(secret, version, madeMillis, millis, endMillis);
  }

  /** Whether a use at this time is worth noting. */
  public boolean isUseWorthNoting(long logTimeMillis) {
    return logTimeMillis - usedMillis >= ChassisLimits.LOG_IN_USE_MILLIS;
  }

  boolean countsFor(User user, long logTimeMillis) {
    return version == user.version() && !user.isDisabled() && logTimeMillis <= endMillis;
  }
}
