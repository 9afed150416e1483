package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * The cluster's access mode.
 *
 * @param isClosed whether authentication is enabled
 * @param allowsSignUp whether anybody may sign up as a trader
 * @param administrators the number of administrators who are not disabled
 */
public record AccessState(boolean isClosed, boolean allowsSignUp, long administrators) {

  static final AccessState OPEN = new AccessState(false, false, 0);

  static AccessState decode(byte[] row) {
    if (row == null) {
      return OPEN;
    }
    RowDecoder value = new RowDecoder(row);
    AccessState state = new AccessState(value.byte1() != 0, value.byte1() != 0, value.number());
    value.end();
    return state;
  }

  byte[] encode() {
    return new RowEncoder()
        .byte1(isClosed ? 1 : 0)
        .byte1(allowsSignUp ? 1 : 0)
        .number(administrators)
        .toBytes();
  }

  AccessState with(boolean closed, boolean signUp) {
    return new AccessState(closed, signUp, administrators);
  }

  AccessState withAdministrators(long count) {
    return new AccessState(isClosed, allowsSignUp, count);
  }
}
