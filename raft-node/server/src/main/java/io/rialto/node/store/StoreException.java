package io.rialto.node.store;

/** The state's files cannot be read or written. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isOfView;

  public StoreException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private StoreException(String message, Throwable cause, boolean isOfView) {
    super(message, cause);
    this.isOfView = isOfView;
  }

  StoreException ofView() {
    return new StoreException(getMessage(), getCause(), true);
  }

  /** Whether only a read through a view failed, so that entries can still be applied. */
  public boolean isOfView() {
    return isOfView;
  }
}
