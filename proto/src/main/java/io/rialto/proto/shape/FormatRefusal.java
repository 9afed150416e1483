package io.rialto.proto.shape;

import io.rialto.proto.trading.ResultCode;

/**
 * Recognizes the refusal of a typed call that needs a newer storage format. As for {@link
 * Throttling}, only the message tells it from an overload.
 */
public final class FormatRefusal {
  private FormatRefusal() {}

  /**
   * Whether the call needs format 8. Callers of format 7's calls rely on waiting for an upgrade.
   */
  public static boolean needsFormat8(int code, String message) {
    return needs(8, code, message);
  }

  /** Whether the call needs format 9. */
  public static boolean needsFormat9(int code, String message) {
    return needs(9, code, message);
  }

  private static boolean needs(int format, int code, String message) {
    return code == ResultCode.OVERLOADED_VALUE
        && message.startsWith("rialto.calls.")
        && message.contains(" needs storage format " + format + ":");
  }
}
