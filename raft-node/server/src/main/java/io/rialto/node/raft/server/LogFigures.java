package io.rialto.node.raft.server;

import io.rialto.node.raft.ratis.RoleReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/**
 * Where a node's log stands.
 *
 * @param lastIndex of the last entry in the log
 * @param committedIndex up to which this node knows that a majority has the log
 * @param appliedIndex of the entry that was applied last
 * @param snapshotIndex of the newest snapshot, 0 if there is none
 * @param followerLag how many entries of this leader's log each follower is not known to have, by
 *     its id; empty on other nodes
 */
public record LogFigures(
    long term,
    long lastIndex,
    long committedIndex,
    long appliedIndex,
    long snapshotIndex,
    Map<String, Long> followerLag) {

  static LogFigures of(RaftServer.Division engine, long snapshotIndex) {
    DivisionInfo info = engine.getInfo();
    long lastIndex = engine.getRaftLog().getNextIndex() - 1;
    return new LogFigures(
        info.getCurrentTerm(),
        lastIndex,
        Math.max(0, engine.getRaftLog().getLastCommittedIndex()),
        Math.max(0, info.getLastAppliedIndex()),
        snapshotIndex,
        followerLag(info, lastIndex));
  }

  private static Map<String, Long> followerLag(DivisionInfo engine, long lastIndex) {
    Map<String, Long> lag = new LinkedHashMap<>();
    long[] matched = engine.getFollowerMatchIndices();
    if (matched != null) {
      // Both come in the order of the leader's appenders.
      List<ServerRpcProto> followers = RoleReport.of(engine).getLeaderInfo().getFollowerInfoList();
      for (int i = 0; i < Math.min(matched.length, followers.size()); i++) {
        String id = followers.get(i).getId().getId().toStringUtf8();
        lag.put(id, Math.max(0, lastIndex - matched[i]));
      }
    }
    return lag;
  }
}
