package io.rialto.node.raft.ratis;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle.State;

/** Ratis skips the close of a server that never started, although it has threads and selectors. */
public final class ServerClose {
  private ServerClose() {}

  public static void evenIfUnstarted(RaftServer server) throws IOException {
    RatisInternals.lifeCycle(server).compareAndTransition(State.NEW, State.STARTING);
    server.close();
  }
}
