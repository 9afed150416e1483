package io.rialto.proto.shape;

/** The bounds of a command's values (trading rules, "Values"; trading.proto). */
public final class ShapeLimits {

  /** The least amount or price: 0.01. */
  public static final long AMOUNT_CENTS_MIN = 1;

  /** The greatest amount or price: 10,000,000,000.00. */
  public static final long AMOUNT_CENTS_MAX = 1_000_000_000_000L;

  /** The most shares that an order can name: as many as an account can hold. */
  public static final long SHARES_MAX = 1L << 40;

  public static final int USER_LENGTH_MAX = 64;

  public static final int SYMBOL_LENGTH_MAX = 3;

  /** Under {@link SymbolRules#EXCHANGE}. */
  public static final int EXCHANGE_SYMBOL_LENGTH_MAX = 20;

  public static final int FILENAME_LENGTH_MAX = 255;

  /** The greatest transaction number a client may give; the service's own start right above it. */
  public static final long NUMBER_MAX = 999_999_999_999L;

  /** The name of a request's type, of a machine that is plugged in. */
  public static final int CALL_TYPE_LENGTH_MAX = 128;

  /** That request. */
  public static final int CALL_BYTES_MAX = 2_048;

  /** The same for a custom state machine of API level 2. */
  public static final int LARGE_CALL_BYTES_MAX = 65_536;

  /** The fields and enum values that a {@link SchemaFingerprint} lists one by one. */
  public static final int FINGERPRINT_ITEMS_MAX = 1_024;

  /** How much of a bad value an error message shows. */
  static final int SHOWN_LENGTH_MAX = 80;

  private ShapeLimits() {}
}
