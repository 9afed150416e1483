package io.rialto.tls;

import java.util.function.BooleanSupplier;

/** The other side of one connection, by the certificate that it presented. Thread-safe. */
public final class Peer {
  static final Peer NODE = new Peer(() -> true, "");
  static final Peer NO_NODE = new Peer(() -> false, "");

  private final BooleanSupplier isNode;
  private final String advice;

  Peer(BooleanSupplier isNode, String advice) {
    this.isNode = isNode;
    this.advice = advice;
  }

  /** Whether it counts as a node now, which can change with the members. Cheap. */
  public boolean isNode() {
    return isNode.getAsBoolean();
  }

  /** How an operator can have it count as a node; empty if it needs another certificate. */
  public String advice() {
    return advice;
  }
}
