package io.rialto.node.sequencer;

import io.rialto.proto.trading.ResultCode;

/** What an answer says of an operation: the families of result codes that callers tell apart. */
public enum ResultCategory {
  DONE,
  /** A rule failed; nothing else happened. */
  REJECTED,
  /** Nothing happened; it can be sent again. */
  RETRY,
  /** It may have happened. */
  UNKNOWN;

  static ResultCategory of(ResultCode code) {
    return switch (code.getNumber() / 1000) {
      case 8 -> RETRY;
      case 9 -> UNKNOWN;
      default -> code == ResultCode.OK ? DONE : REJECTED;
    };
  }
}
