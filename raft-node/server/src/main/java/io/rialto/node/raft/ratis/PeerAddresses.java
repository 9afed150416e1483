package io.rialto.node.raft.ratis;

import io.rialto.node.member.Membership;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.util.PeerProxyMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Ratis from sending one node's messages to another. Ratis caches the first address it sees
 * for an ID, and at startup it reads every configuration in the retained log, including those
 * before the snapshot, which the state machine never applies.
 */
public final class PeerAddresses {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);

  private PeerAddresses() {}

  /**
   * Has a server ignore replies that another node has sent, and pass its calls through further
   * interceptors. Comes before its start.
   */
  public static void checkReplies(RaftServer server, MoveGossip moves, ClientInterceptor... more) {
    RatisInternals.interceptCalls(proxies(server), moves, more);
  }

  /** Keeps joining nodes from taking the IDs that Ratis found in the log. */
  public static void reserveIds(RaftServer.Division division, Membership membership) {
    for (RaftPeer peer : RatisInternals.cachedPeers(proxies(division.getRaftServer()))) {
      membership.reserve(peer.getId().toString(), peer.getAddress());
    }
  }

  /**
   * Switches to the addresses of a recorded move, or else of the latest configuration. Those differ
   * if the others forgot an ID and reused it while this node was down.
   *
   * @param initial the members on the command line, whose addresses override the log's
   */
  public static void refresh(RaftServer.Division division, RaftGroup initial, MoveGossip moves) {
    PeerProxyMap<?> proxies = proxies(division.getRaftServer());
    for (RaftPeer cached : RatisInternals.cachedPeers(proxies)) {
      RaftPeer latest =
          division
              .getRaftConf()
              .getPeer(cached.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
      RaftPeer wanted =
          moves.locate(latest != null && initial.getPeer(cached.getId()) == null ? latest : cached);
      if (!wanted.getAddress().equals(cached.getAddress())) {
        LOG.info("{} is at {}, not {}", wanted.getId(), wanted.getAddress(), cached.getAddress());
        RatisInternals.replacePeer(proxies, wanted);
      }
    }
  }

  /** Where the server sends each peer's messages, by id. */
  static Map<String, String> inUse(RaftServer server) {
    Map<String, String> addresses = new HashMap<>();
    for (RaftPeer peer : RatisInternals.cachedPeers(proxies(server))) {
      addresses.put(peer.getId().toString(), peer.getAddress());
    }
    return addresses;
  }

  private static PeerProxyMap<?> proxies(RaftServer server) {
    return ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
  }
}
