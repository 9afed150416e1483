package io.rialto.node.simulation;

import io.rialto.proto.shape.Throttling;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;

/** What a call can wait for on a healthy cluster, and how a node says so. */
enum Wait {
  SLOW_PRICES,
  SOURCE_DOWN,
  COMMAND_LIMIT,
  LOOKUP_LIMIT,
  OVERLOAD,
  SLOW_READS;

  /** The cause that a refusal names; null if it names none that can be true under this wait. */
  Happening causeOf(Reply refusal) {
    String message = refusal.getMessage();
    boolean isLimit =
        refusal.getCode() == ResultCode.OVERLOADED && message.contains(Throttling.TIER);
    if (refusal.getCode() == ResultCode.QUOTE_UNAVAILABLE && needsPrices()) {
      return Happening.RETRY_FOR_LACK_OF_A_PRICE;
    }
    if (this == COMMAND_LIMIT && isLimit && message.contains("commands a second")) {
      return Happening.RETRY_FOR_COMMAND_LIMIT;
    }
    if (this == LOOKUP_LIMIT && isLimit && message.contains("lookups a minute")) {
      return Happening.RETRY_FOR_LOOKUP_LIMIT;
    }
    boolean isFull = refusal.getCode() == ResultCode.OVERLOADED && message.contains("no room");
    return this == OVERLOAD && isFull ? Happening.RETRY_FOR_OVERLOAD : null;
  }

  private boolean needsPrices() {
    return this == SLOW_PRICES || this == SOURCE_DOWN || this == LOOKUP_LIMIT;
  }
}
