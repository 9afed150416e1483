package io.rialto.node.raft.ratis.floor;

import io.rialto.node.member.Member;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.filter.AddresseeCheck;
import io.rialto.node.raft.ratis.filter.RequestFilter;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Stops a node that has returned to the directory which it had before a rebuild, as happens when
 * its volume was missing for one start. That directory is intact, so only the others can tell.
 * Every Raft request carries the sender's {@link KnownFloors}, which the receiver stores first. See
 * docs/concepts/vote-floor.md. Thread-safe.
 *
 * <p>A node announces its barrier to the leader that wrote it, and has that leader commit a second
 * one. So every node that has the second barrier knows the floor, and no other can be elected.
 * Every rebuild and every join of a voter announces its floor. One of two voters has no barrier to
 * announce, and needs none while the other holds every committed entry; when a third joins, its
 * barrier is announced for the first two as well. A floor belongs to an id at one Raft address, so
 * a second process with a member's id does not make that member rebuild itself. Floors from another
 * cluster are ignored.
 *
 * <p>An older directory goes unnoticed if the node's Raft address has changed other than by a
 * recorded move, if 32 other nodes have joined or been rebuilt since, if the node was one of two
 * voters and started empty while a third was joining, or if the node that would tell it has lost
 * the file {@code floors}. If that file is only garbled, its node waits for a leader or for all
 * voters, as after a lost tail.
 */
public final class FloorGossip implements ServerInterceptor, ClientInterceptor {
  /** Ratis defines no field with this number, so earlier releases ignore it. */
  private static final int FIELD = 1_000;

  private final Path group;
  private final Member self;
  private final Supplier<List<Member>> voters;
  private final KnownFloors known;
  private final VoteFloor votes;
  private final CheckedSupplier<RaftServer.Division, IOException> division;
  private final Predicate<Message> mayBeLeftOver;
  private final FailStop failStop;

  /** The last floors that were accepted. They may be fewer than the known ones. */
  private volatile ByteString accepted = ByteString.EMPTY;

  private volatile boolean hasHalted;

  /**
   * @param group Ratis' directory within the data directory
   * @param voters at the addresses that this node uses
   * @param mayBeLeftOver see {@code IncarnationCheck.mayBeLeftOver}
   */
  public FloorGossip(
      Path group,
      Member self,
      Supplier<List<Member>> voters,
      VoteFloor votes,
      CheckedSupplier<RaftServer.Division, IOException> division,
      Predicate<Message> mayBeLeftOver,
      FailStop failStop)
      throws IOException {
    this.group = group;
    this.self = self;
    this.voters = voters;
    this.votes = votes;
    this.division = division;
    this.mayBeLeftOver = mayBeLeftOver;
    this.failStop = failStop;
    known = new KnownFloors(group);
    if (known.wasDamaged()) {
      // As a candidate, this node would accept the vote of an older directory.
      votes.recordLoss(known.file().path() + " is damaged");
    }
  }

  public KnownFile file() {
    return known.file();
  }

  /** The ids that have announced a floor at another Raft address than this one. */
  public List<String> idsElsewhere(String raftEndpoint) {
    return known.all().stream()
        .filter(floor -> !floor.getRaftEndpoint().equals(raftEndpoint))
        .map(NodeFloor::getNodeId)
        .toList();
  }

  /**
   * Records the floor of another node, which this node has committed as leader. Blocks.
   *
   * <p>One of two voters is rebuilt without a barrier, so it announces nothing. That matters once a
   * third joins. Both have stored the newcomer's barrier, which therefore counts as theirs too.
   */
  public void announce(NodeFloor floor) throws IOException {
    List<NodeFloor> floors = new ArrayList<>(List.of(floor));
    RaftConfiguration latest = division.get().getRaftConf();
    if (latest.getCurrentPeers().size() == 2 && latest.getLogEntryIndex() <= floor.getLogIndex()) {
      for (RaftPeer voter : latest.getCurrentPeers()) {
        floors.add(
            floor.toBuilder()
                .setNodeId(voter.getId().toString())
                .setRaftEndpoint(voter.getAddress())
                .build());
        // It may have moved since it got its address in the configuration.
        voters.get().stream()
            .filter(now -> now.id().equals(voter.getId().toString()))
            .map(
                now -> floor.toBuilder().setNodeId(now.id()).setRaftEndpoint(now.raft().toString()))
            .forEach(moved -> floors.add(moved.build()));
      }
    }
    known.add(floors);
  }

  /**
   * The floors that a member has announced at its former addresses count at the new one. Blocks.
   */
  public void follow(Member moved, List<Member> formers) throws IOException {
    known.add(
        KnownFloors.decode(known.encoded()).stream()
            .filter(floor -> formers.stream().anyMatch(former -> isOf(former, floor)))
            .map(floor -> floor.toBuilder().setRaftEndpoint(moved.raft().toString()).build())
            .toList());
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      @SuppressWarnings("unchecked")
      public void sendMessage(Q request) {
        ByteString floors = known.encoded();
        super.sendMessage(floors.isEmpty() ? request : (Q) with(floors, (Message) request));
      }
    };
  }

  static Message with(ByteString floors, Message request) {
    return request.toBuilder()
        .mergeUnknownFields(
            UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD, floors).build())
        .build();
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return RequestFilter.startCall(call, headers, next, this::refusal);
  }

  Optional<Status> refusal(Message request) {
    for (ByteString floors : request.getUnknownFields().getField(FIELD).getLengthDelimitedList()) {
      if (!floors.equals(accepted) && !hasHalted && isOfThisCluster(request)) {
        if (mayBeLeftOver.test(request)) {
          return refusalIfBelow(floors);
        }
        learn(floors);
      }
    }
    return hasHalted
        ? Optional.of(Status.UNAVAILABLE.withDescription(self.id() + " is halting"))
        : Optional.empty();
  }

  /** After a recovery, a node of the old cluster may call with the same ids and addresses. */
  private boolean isOfThisCluster(Message request) {
    var header = (RaftRpcRequestProto) AddresseeCheck.header(request);
    return group.endsWith(ProtoUtils.toRaftGroupId(header.getRaftGroupId()).getUuid().toString());
  }

  /** Floors that may be another cluster's cost their sender this vote, and change nothing. */
  private Optional<Status> refusalIfBelow(ByteString encoded) {
    try {
      requireOwnReached(KnownFloors.decode(encoded));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          Status.FAILED_PRECONDITION
              .withDescription(
                  self.id() + " belongs to another cluster, or runs on an older copy of its data")
              .withCause(e));
    }
  }

  private void learn(ByteString encoded) {
    try {
      List<NodeFloor> floors = KnownFloors.decode(encoded);
      requireOwnReached(floors);
      known.add(floors);
      accepted = encoded;
    } catch (LogDamagedException e) {
      hasHalted = true;
      failStop.halt(ExitCode.LOG_DAMAGED, "the data directory is an older copy", e);
    } catch (IOException e) {
      hasHalted = true;
      failStop.halt(ExitCode.LOG, "cannot write " + known.file().path(), e);
    }
  }

  private void requireOwnReached(List<NodeFloor> floors) throws IOException {
    for (NodeFloor floor : floors) {
      // A directory is checked once. If it loses entries later, it notices that by itself.
      if (isOwn(floor) && known.isNews(floor)) {
        requireReached(KnownFloors.entry(floor));
      }
    }
  }

  private boolean isOwn(NodeFloor floor) {
    return isOf(self, floor);
  }

  private static boolean isOf(Member member, NodeFloor floor) {
    return floor.getNodeId().equals(member.id())
        && floor.getRaftEndpoint().equals(member.raft().toString());
  }

  private void requireReached(TermIndex floor) throws IOException {
    if (!votes.covers(floor, division.get())) {
      throw new LogDamagedException(
          group,
          "it is an older copy, because "
              + self.id()
              + " was started on another or an empty data directory at entry "
              + floor.getIndex()
              + ", as happens while a volume is not mounted. That directory may hold acknowledged"
              + " commands. Before any recovery, start the voters that are down, or start this node"
              + " on that directory again");
    }
  }
}
