package io.rialto.node.machine.trading;

/**
 * What a rejection says beyond its outcome. Numbers and names are those of {@code RejectionDetail}
 * in trading.proto (a test compares them) and of stored rows: never change them.
 */
public enum Detail {
  NONE(0),
  UNKNOWN_SYMBOL(1),
  UNSUPPORTED_SYMBOL(2),
  FOREIGN_CURRENCY(3),
  PRICE_BELOW_ONE_CENT(4),
  STALE_PRICE(5),
  TOO_MANY_STANDING_ORDERS(6);

  private final int number;

  Detail(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /** Whether it is a price source's reason for giving no price. */
  public boolean explainsMissingQuote() {
    return this != NONE && this != TOO_MANY_STANDING_ORDERS;
  }

  /** The detail of a number; throws {@link IllegalArgumentException} if there is none. */
  public static Detail of(int number) {
    for (Detail detail : values()) {
      if (detail.number == number) {
        return detail;
      }
    }
    throw new IllegalArgumentException("no rejection detail has the number " + number);
  }
}
