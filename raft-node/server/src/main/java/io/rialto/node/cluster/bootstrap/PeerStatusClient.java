package io.rialto.node.cluster.bootstrap;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.rialto.node.cluster.bootstrap.MemberSurvey.Disk;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.PeerFailure;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other members, asked over their public ports for what every version answers. For one thread,
 * but closed by any.
 */
final class PeerStatusClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerStatusClient.class);

  private final Membership membership;
  private final PeerClient peers;
  private final AddressWarnings addresses;
  private final Map<String, Member> known = new HashMap<>();
  private final Map<String, String> errors = new TreeMap<>();

  PeerStatusClient(Membership membership, Transport transport) {
    this.membership = membership;
    this.peers = new PeerClient(transport);
    addresses = new AddressWarnings(membership);
    for (Member other : membership.others()) {
      known.put(other.id(), other);
    }
  }

  /** By id; empty for those that do not answer. */
  Map<String, Optional<NodeStatus>> statuses() throws InterruptedException {
    Map<String, ListenableFuture<NodeStatus>> asked = new HashMap<>();
    known.forEach(
        (id, member) -> {
          ManagedChannel channel = channel(member);
          // One that was not there a moment ago may be there now.
          channel.resetConnectBackoff();
          asked.put(
              id,
              ClusterGrpc.newFutureStub(channel)
                  .withDeadlineAfter(
                      BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                  .status(StatusRequest.getDefaultInstance()));
        });
    Map<String, Optional<NodeStatus>> statuses = new HashMap<>();
    for (Map.Entry<String, ListenableFuture<NodeStatus>> member : asked.entrySet()) {
      Optional<NodeStatus> status = answer(member.getKey(), member.getValue());
      status
          .filter(told -> PeerClient.isFrom(told, membership.cluster(), member.getKey()))
          .ifPresent(told -> addresses.newIn(told).forEach(LOG::warn));
      statuses.put(member.getKey(), status);
    }
    return statuses;
  }

  private ManagedChannel channel(Member member) {
    return peers.channel(membership.locate(member));
  }

  /** The statuses of the voters that have joined since the start, as far as the log names them. */
  List<Optional<NodeStatus>> statusesOfLaterVoters() {
    List<Optional<NodeStatus>> statuses = new ArrayList<>();
    for (Member voter : membership.others()) {
      if (!known.containsKey(voter.id())) {
        ManagedChannel channel = channel(voter);
        channel.resetConnectBackoff();
        statuses.add(
            PeerClient.status(voter.id(), channel, BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX));
      }
    }
    return statuses;
  }

  /** Stores the moves that these nodes know of, as far as they are of this cluster. */
  void learnMoves(Collection<Optional<NodeStatus>> statuses) throws IOException {
    membership
        .moves()
        .learn(
            statuses.stream()
                .flatMap(Optional::stream)
                .flatMap(status -> status.getMovesList().stream())
                .toList());
  }

  /** A sentence for each member that has not answered the last time, with its error. */
  String withErrors(String reason) {
    return Stream.concat(Stream.of(reason), errors.values().stream())
        .filter(sentence -> !sentence.isEmpty())
        .collect(Collectors.joining(". "));
  }

  private Optional<NodeStatus> answer(String id, ListenableFuture<NodeStatus> asked)
      throws InterruptedException {
    errors.remove(id);
    try {
      return Optional.of(asked.get());
    } catch (ExecutionException noAnswer) {
      LOG.debug("{} does not say what it holds", id, noAnswer);
      Member.Address address = membership.locate(known.get(id)).service();
      errors.put(id, id + " at " + address + ": " + PeerFailure.of(noAnswer.getCause()));
      return Optional.empty();
    }
  }

  /** What a member says of its disk. */
  Disk disk(String id, NodeStatus status) {
    if (!PeerClient.isFrom(status, membership.cluster(), id)) {
      return Disk.STRANGE;
    }
    if (status.getMembersList().stream()
        .noneMatch(own -> own.getNodeId().equals(membership.nodeId()))) {
      return Disk.OTHERS_ONLY;
    }
    // Log indexes tell nothing here: after a crash, and as long as nobody leads, a node reports
    // neither what it has committed nor what it will apply again. But entries have terms.
    return status.getBlank() || status.getTerm() == 0 ? Disk.BLANK : Disk.HOLDS_DATA;
  }

  /** The latest leader that these nodes know of, which need not be among the members. */
  Optional<Channel> leader(List<NodeStatus> statuses) {
    return statuses.stream()
        .filter(status -> !status.getLeaderId().isEmpty())
        .max(Comparator.comparingLong(NodeStatus::getTerm))
        .flatMap(
            follower ->
                Optional.ofNullable(known.get(follower.getLeaderId()))
                    .<Channel>map(this::channel)
                    .or(() -> LeaderQuestions.leader(follower).map(this::connect)));
  }

  private ManagedChannel connect(String endpoint) {
    ManagedChannel channel = peers.channel(endpoint);
    channel.resetConnectBackoff();
    return channel;
  }

  /** Adds the voters that the nodes at these endpoints know. Only while Ratis does not run. */
  void discover(List<String> endpoints) {
    for (String endpoint : endpoints) {
      PeerClient.status(endpoint, connect(endpoint), BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX)
          .stream()
          .filter(membership.cluster()::includes)
          .flatMap(status -> status.getMembersList().stream())
          .map(JoinRecord::member)
          .forEach(this::add);
    }
  }

  private void add(Member voter) {
    if (!voter.id().equals(membership.nodeId()) && !membership.has(voter.id())) {
      membership.become(Stream.concat(membership.members().stream(), Stream.of(voter)).toList());
      known.put(voter.id(), voter);
    }
  }

  @Override
  public void close() {
    peers.disconnect();
  }
}
