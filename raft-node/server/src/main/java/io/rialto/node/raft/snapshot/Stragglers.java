package io.rialto.node.raft.snapshot;

import io.rialto.node.raft.ratis.RoleReport;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Followers that answer, but are behind: on their way back after an outage, or with a snapshot that
 * they are being sent. If the log that they need next were purged meanwhile, they would need
 * another snapshot, and under load so on for ever.
 */
public final class Stragglers {
  private static final Logger LOG = LoggerFactory.getLogger(Stragglers.class);

  /** Who is silent for longer may be gone for good; the log does not wait for it. */
  private static final long ANSWERED_MILLIS_MAX = 5_000;

  /** Entries that also a follower that keeps up may lack at any moment. */
  private static final long UNDER_WAY_MAX = 100;

  private final RaftServer server;
  private final RaftGroupId group;
  private final long preservedEntries;

  /**
   * @param preservedEntries how many entries a snapshot leaves in the log
   */
  public Stragglers(RaftServer server, RaftGroupId group, long preservedEntries) {
    this.server = server;
    this.group = group;
    this.preservedEntries = preservedEntries;
  }

  /** Whether one of them still needs log that a snapshot, taken now, would let go. */
  boolean needLog() {
    try {
      RaftServer.Division engine = server.getDivision(group);
      return lack(engine.getInfo(), engine.getRaftLog().getNextIndex() - 1 - preservedEntries);
    } catch (IOException e) {
      LOG.debug("stopping: no log is left to be purged", e);
      return false;
    }
  }

  /**
   * Whether some follower of this node, if it leads, answers and lacks entries up to an index, more
   * than those that are just under way.
   */
  private static boolean lack(DivisionInfo engine, long index) {
    long[] matched = engine.getFollowerMatchIndices();
    if (matched == null) {
      return false;
    }
    // Both come in the order of the leader's appenders.
    List<ServerRpcProto> followers = RoleReport.of(engine).getLeaderInfo().getFollowerInfoList();
    for (int i = 0; i < Math.min(matched.length, followers.size()); i++) {
      if (matched[i] < index - UNDER_WAY_MAX
          && followers.get(i).getLastRpcElapsedTimeMs() < ANSWERED_MILLIS_MAX) {
        return true;
      }
    }
    return false;
  }
}
