package io.rialto.node.raft;

/** The node has no state to read from: it is starting, stopping, or waits before it starts. */
public final class NotOpenException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public NotOpenException() {
    super("the node is starting or stopping");
  }
}
