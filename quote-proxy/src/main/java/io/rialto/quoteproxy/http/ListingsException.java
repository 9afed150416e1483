package io.rialto.quoteproxy.http;

/** Why there is no new list. It has no cause, whose message could hold the key. */
final class ListingsException extends Exception {
  private static final long serialVersionUID = 1;

  ListingsException(String message) {
    super(message);
  }
}
