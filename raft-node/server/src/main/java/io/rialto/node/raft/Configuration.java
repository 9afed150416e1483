package io.rialto.node.raft;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.ProtoUtils;

/**
 * The cluster's members in the engine's words. What it calls a client's address is that of the
 * node's public services.
 */
public final class Configuration {
  private Configuration() {}

  public static RaftPeer peer(Member member) {
    return RaftPeer.newBuilder()
        .setId(member.id())
        .setAddress(member.raft().toString())
        .setClientAddress(member.service().toString())
        .build();
  }

  /**
   * Ratis has one list for learners and read replicas. The startup role tells them apart: it is
   * replicated with the configuration, and Ratis reads it only in a server's initial group.
   */
  public static RaftPeer readReplica(Member member) {
    return RaftPeer.newBuilder(peer(member)).setStartupRole(RaftPeerRole.LISTENER).build();
  }

  public static boolean isReadReplica(RaftPeer peer) {
    return peer.getStartupRole() == RaftPeerRole.LISTENER;
  }

  /** Empty if it has no such voter or read replica, or lacks its client address. */
  public static Optional<Member> member(RaftConfiguration configuration, String id) {
    RaftPeer peer =
        configuration.getPeer(RaftPeerId.valueOf(id), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
    return members(Stream.ofNullable(peer).toList(), Map.of()).stream().findAny();
  }

  public static List<RaftPeer> readReplicas(RaftConfiguration configuration) {
    return only(true, configuration.getCurrentPeers(RaftPeerRole.LISTENER));
  }

  public static List<RaftPeer> learners(RaftConfiguration configuration) {
    return only(false, configuration.getCurrentPeers(RaftPeerRole.LISTENER));
  }

  private static List<RaftPeer> only(boolean readReplicas, Collection<RaftPeer> listeners) {
    return listeners.stream().filter(peer -> isReadReplica(peer) == readReplicas).toList();
  }

  /**
   * Takes over the log's latest configuration or, while a change is under way, the one before: the
   * change may be taken back.
   */
  public static void read(RaftConfiguration latest, Membership membership) {
    Function<RaftPeerRole, Collection<RaftPeer>> settled =
        latest.getPreviousPeers().isEmpty() ? latest::getCurrentPeers : latest::getPreviousPeers;
    read(settled.apply(RaftPeerRole.FOLLOWER), settled.apply(RaftPeerRole.LISTENER), membership);
  }

  /**
   * Takes over one that is applied. While a change is under way both count; the new one comes after
   * it.
   */
  public static void read(RaftConfigurationProto applied, Membership membership) {
    if (applied.getOldPeersCount() == 0) {
      read(
          ProtoUtils.toRaftPeers(applied.getPeersList()),
          ProtoUtils.toRaftPeers(applied.getListenersList()),
          membership);
    }
  }

  /**
   * Has a membership follow the log, which says who the members are. Where they are, the log says
   * of those only that the node was not told of: addresses of a whole cluster may change while it
   * is down, and the log keeps the former ones.
   */
  static void read(
      Collection<RaftPeer> peers, Collection<RaftPeer> listeners, Membership membership) {
    Map<String, Member> known =
        membership.members().stream().collect(Collectors.toMap(Member::id, Function.identity()));
    // A replay passes configurations from before a member joined.
    membership.configured().forEach(member -> known.putIfAbsent(member.id(), member));
    known.put(membership.nodeId(), membership.self());
    if (!peers.isEmpty()) {
      membership.become(members(peers, known));
      membership.setListeners(members(only(false, listeners), known));
      membership.setReadReplicas(members(only(true, listeners), known));
    }
  }

  /** Version 0.1.0 did not write where public services are. */
  private static List<Member> members(Collection<RaftPeer> peers, Map<String, Member> known) {
    return peers.stream()
        .map(
            peer -> {
              String id = peer.getId().toString();
              String service = peer.getClientAddress();
              return known.containsKey(id) || service == null || service.isEmpty()
                  ? known.get(id)
                  : new Member(
                      id, Member.Address.parse(peer.getAddress()), Member.Address.parse(service));
            })
        .filter(Objects::nonNull)
        .toList();
  }
}
