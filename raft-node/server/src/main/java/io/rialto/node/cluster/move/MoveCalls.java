package io.rialto.node.cluster.move;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.cluster.bootstrap.PeerClient;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.MemberMove;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.MoveMemberReply;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.TryWaysRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's side of a move: checks who is at the old and the new address, and logs the move. The
 * checks catch mistakes. Safety rests on the floor that the moved node takes, since the old process
 * may merely be cut off. One move at a time, on a thread of its own.
 */
public final class MoveCalls implements AutoCloseable {
  /**
   * The node ids with a recorded move to another address, former members included. Every Raft
   * request carries them.
   *
   * @see "Limits: Members, backups and the archive"
   */
  private static final int MOVED_MEMBERS_MAX = 128;

  private static final Logger LOG = LoggerFactory.getLogger(MoveCalls.class);

  private final RaftNode node;
  private final Membership membership;
  private final PeerClient peers;
  private final ExecutorService thread = Schedulers.daemon("rialto-move");

  public MoveCalls(RaftNode node, Membership membership, Transport transport) {
    this.node = node;
    this.membership = membership;
    this.peers = new PeerClient(transport);
  }

  /**
   * Fails with a {@link StatusRuntimeException} if the move is refused.
   *
   * @param seenIndex up to which the caller knew the log when it asked; 0 if it does not say
   */
  public CompletableFuture<MoveMemberReply> move(
      Member target, long seenIndex, Sequencer sequencer) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return moveNow(target, seenIndex, sequencer);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } finally {
            peers.disconnect();
          }
        },
        thread);
  }

  private MoveMemberReply moveNow(Member target, long seenIndex, Sequencer sequencer)
      throws IOException {
    String id = target.id();
    Member current = requireMovable(target);
    requireNoLaterMove(target, seenIndex);
    NodeStatus there = requireItselfAt(target);
    boolean needsFloor = membership.has(id) && !current.raft().equals(target.raft());
    Optional<Member> recorded =
        membership.moves().recorded(id).map(move -> Member.of(move.getMember()));
    Optional<Member> logged = node.loggedAddresses(id);
    List<Member> formers =
        Stream.of(Optional.of(current), recorded, logged)
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    formers.forEach(former -> requireNoOtherProcess(former, there));
    if (needsFloor) {
      requireOutOfRaft(current, there);
    }
    if (current.equals(target) && recorded.or(() -> logged).equals(Optional.of(target))) {
      return MoveMemberReply.getDefaultInstance();
    }
    requireReachedByAll(target, needsFloor);
    node.storage().floors().follow(target, formers);
    sequencer
        .log(
            MemberMove.newBuilder()
                .setMember(target.toProto())
                .setClusterId(membership.clusterId())
                .setClusterLife(membership.cluster().incarnation())
                .setNeedsFloor(needsFloor)
                .build())
        .join();
    LOG.info("{} is at {} now", id, target.addresses());
    return MoveMemberReply.newBuilder()
        .setLogIndex(membership.moves().recorded(id).orElseThrow().getLogIndex())
        .build();
  }

  /** Returns the member as this node has it. */
  private Member requireMovable(Member target) {
    if (!node.machine().leadership().leading()) {
      throw refusal("node " + membership.nodeId() + " does not lead");
    }
    if (membership.moves().recorded(target.id()).isEmpty()
        && membership.moves().all().size() >= MOVED_MEMBERS_MAX) {
      throw refusal(MOVED_MEMBERS_MAX + " members have moved already: replace this one");
    }
    List<Member> all =
        Stream.of(membership.members(), membership.readReplicas(), membership.listeners())
            .flatMap(List::stream)
            .toList();
    for (Member other : all) {
      if (!other.id().equals(target.id()) && other.raft().equals(target.raft())) {
        throw refusal(target.raft() + " is the Raft address of " + other.id());
      }
    }
    return all.stream()
        .filter(
            member -> member.id().equals(target.id()) && !membership.listeners().contains(member))
        .findAny()
        .orElseThrow(() -> refusal("no member " + target.id()));
  }

  /** A request that was held up must not take the member back to where it was. */
  private void requireNoLaterMove(Member target, long seenIndex) {
    Optional<Member> later =
        membership
            .moves()
            .recorded(target.id())
            .filter(move -> seenIndex != 0 && move.getLogIndex() > seenIndex)
            .map(move -> Member.of(move.getMember()))
            .filter(moved -> !moved.equals(target));
    if (later.isPresent()) {
      throw Status.UNAVAILABLE
          .withDescription(
              target.id() + " has moved to " + later.get().addresses() + " since this request")
          .asRuntimeException();
    }
  }

  private NodeStatus requireItselfAt(Member target) {
    String id = target.id();
    String start = ": start " + id + " there with its data and --move-to " + target.addresses();
    NodeStatus there =
        status(target).orElseThrow(() -> refusal("no node answers at " + target.service() + start));
    String found = "the node at " + target.service();
    if (!there.getNodeId().equals(id)) {
      throw refusal(found + " is " + there.getNodeId() + ", not " + id);
    }
    if (there.getBlank()) {
      throw refusal(found + " has no data. To start empty, it must replace " + id);
    }
    if (!there.getClusterId().equals(membership.clusterId())
        || Incarnations.of(there) != membership.cluster().incarnation()) {
      throw refusal(found + " has the data of another cluster or incarnation");
    }
    if (!there.getAdvertised().equals(target.toProto())) {
      throw refusal(found + " has other addresses" + start);
    }
    return there;
  }

  private void requireNoOtherProcess(Member former, NodeStatus there) {
    boolean isAnother =
        status(former)
            .filter(old -> PeerClient.isFrom(old, membership.cluster(), former.id()))
            .filter(old -> !old.getAdvertised().equals(there.getAdvertised()))
            .isPresent();
    if (isAnother) {
      throw refusal(stillAnswers(former.id(), former.service()));
    }
  }

  private static String stillAnswers(String id, Member.Address address) {
    return "another process still answers as " + id + " at " + address + ": stop it first";
  }

  /** Neither process may take part, since the new one has yet to take its floor. */
  private void requireOutOfRaft(Member current, NodeStatus there) {
    String id = current.id();
    if (!there.getMoving()) {
      throw refusal(
          id
              + " takes part already, but "
              + membership.nodeId()
              + " looks for it at "
              + current.raft()
              + ": correct the --members of "
              + membership.nodeId());
    }
    if (node.peerLinks().stream()
        .anyMatch(link -> link.getNodeId().equals(id) && link.getReached())) {
      // The latest check may be from just before its stop.
      throw Status.UNAVAILABLE
          .withDescription(stillAnswers(id, current.raft()))
          .asRuntimeException();
    }
  }

  /** A recorded address overrides each node's own, so a wrong one could cost the quorum. */
  private void requireReachedByAll(Member target, boolean needsFloor) {
    TryWaysRequest.Builder ways =
        TryWaysRequest.newBuilder()
            .addEndpoints(target.service().toString())
            .addEndpoints(target.raft().toString());
    List<String> faults = new ArrayList<>();
    for (Member voter : membership.members()) {
      Optional<NodeStatus> status =
          voter.id().equals(target.id()) ? Optional.empty() : status(voter);
      if (status.isEmpty()) {
        continue;
      }
      if (needsFloor && status.get().getOverridesMoves()) {
        faults.add(voter.id() + " would ignore the move: restart it without --override-moves");
      }
      MembershipGrpc.newBlockingStub(channel(voter))
          .withDeadlineAfter(TransportLimits.WAYS_TRIED_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .tryWays(ways.build())
          .getClosedList()
          .forEach(closed -> faults.add(voter.id() + " cannot connect to " + closed));
    }
    if (!faults.isEmpty()) {
      throw refusal(String.join("; ", faults));
    }
  }

  private Optional<NodeStatus> status(Member member) {
    return PeerClient.status(member.id(), channel(member), BootstrapLimits.REPAIR_CALL_MILLIS_MAX);
  }

  private ManagedChannel channel(Member member) {
    return peers.channel(member);
  }

  private static StatusRuntimeException refusal(String why) {
    return Status.FAILED_PRECONDITION.withDescription(why).asRuntimeException();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    peers.disconnect();
  }
}
