package io.rialto.node.member;

import java.io.IOException;

/** An address of this node cannot be bound; the message names it and its option. */
public final class AddressException extends IOException {
  private static final long serialVersionUID = 1L;

  public AddressException(String message, Throwable cause) {
    super(message, cause);
  }
}
