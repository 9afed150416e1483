package io.rialto.node.raft.ratis;

import io.rialto.node.raft.Configuration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The engine's gRPC transport with four corrections: a leader believes a follower that says where
 * its log ends, sends no snapshot to one that does not answer, brings up only who needs it, and the
 * threads that send entries are woken for something to send.
 *
 * <p>A node that comes back with an empty directory answers INCONSISTENCY and asks for entry 0. The
 * engine (3.3.1) insists on what the node had acknowledged before, asks again from there, and
 * neither entries nor a snapshot ever are sent (RATIS-2523). Going back to what the follower asks
 * for is safe: it receives again, at worst, what it has.
 *
 * <p>A sender that begins with a snapshot while nobody is there waits for the answer to its first
 * chunks until they time out, however soon it learns that the connection has failed; a node that
 * comes back meanwhile hears nothing from its leader. One that has answered a heartbeat of late is
 * there.
 *
 * <p>The engine takes a member whose sender it has restarted for a newcomer, and sends it nothing
 * more once a real one has failed. And it would send a listener that is given a vote the whole
 * state again.
 *
 * <p>Ratis holds every membership change until all listeners have caught up, and fails it if one is
 * down. A read replica therefore counts as caught up from the start.
 *
 * <p>The engine wakes a sender for each answer of each follower and for each commit as well, mostly
 * to find nothing to do; and what it signals while the sender is about to rest is lost ({@link
 * WakeUp}).
 */
public final class NodeRpc implements RpcType {

  /** Made by the engine, which is given the name of this class. */
  public NodeRpc() {}

  @Override
  public String name() {
    return SupportedRpcType.GRPC.name();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    /** Of each node, what its latest sender knew. */
    private final Map<RaftPeerId, FollowerInfo> latest = new ConcurrentHashMap<>();

    Factory(Parameters parameters) {
      super(parameters);
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
      FollowerInfo before = latest.put(follower.getId(), follower);
      if (server.getRaftConf().getPeer(follower.getId()) != null) {
        RatisInternals.markBroughtUp(follower);
      } else if (Configuration.isReadReplica(follower.getPeer())) {
        if (server.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) == null) {
          // Queues the check that ends the staging. It runs once our caller has left the lock.
          leader.onFollowerSuccessAppendEntries(follower);
        }
        RatisInternals.markBroughtUp(follower);
      } else if (before != null && before.getMatchIndex() > 0) {
        // A guess, as any next index: a node that has less says so.
        follower.setNextIndex(
            Math.min(before.getMatchIndex() + 1, server.getRaftLog().getNextIndex()));
        follower.setAttemptedToInstallSnapshot();
      }
      return new Sender(server, leader, follower);
    }
  }
}
