package io.rialto.proto.shape;

import io.rialto.proto.trading.ResultCode;

/**
 * Recognizes the refusal of a typed call that needs a newer storage format or newer nodes. As for
 * {@link Throttling}, only the message tells it from an overload.
 */
public final class FormatRefusal {
  /** What to tell the user if {@link #needsNewerNodes} holds. */
  public static final String NODES_TOO_OLD =
      "the cluster's nodes are too old for this; see docs/operating/upgrade.md";

  private FormatRefusal() {}

  /** Whether the node does not know a trading call, or one of its fields. */
  public static boolean needsNewerNodes(int code, String message) {
    return code == ResultCode.INVALID_ARGUMENT_VALUE
        && (message.contains("has fields or values that")
            || message.contains("is trading, which has no query rialto.calls.")
            || message.contains("is trading, which has no command rialto.calls."));
  }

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

  /** Whether the call needs format 10. */
  public static boolean needsFormat10(int code, String message) {
    return needs(10, code, message);
  }

  /** A comma follows the number of a format that is in development. */
  private static boolean needs(int format, int code, String message) {
    return code == ResultCode.OVERLOADED_VALUE
        && message.startsWith("rialto.calls.")
        && (message.contains(" needs storage format " + format + ":")
            || message.contains(" needs storage format " + format + ","));
  }
}
