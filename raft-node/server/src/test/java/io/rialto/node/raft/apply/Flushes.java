package io.rialto.node.raft.apply;

import io.rialto.node.raft.server.RaftNode;

/** Lets a test flush a running node far more often than its schedule would. */
public final class Flushes {
  private Flushes() {}

  /** Blocks until all that the node has applied is in SSTs. */
  public static void flush(RaftNode node) {
    node.storage().state().flush();
  }
}
