package io.rialto.node.raft.server;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;

/** Finds this node's part of the Raft group in Ratis. */
@FunctionalInterface
interface DivisionSource {
  /** Throws while the node starts or stops. */
  RaftServer.Division get() throws IOException;
}
