package io.rialto.node.cluster.join;

import com.google.common.base.Ticker;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.TakenId;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.transport.PeerFailure;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.cluster.Admission;
import io.rialto.proto.cluster.AnnounceFloorReply;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.Introduction;
import io.rialto.proto.cluster.JoinReply;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.proto.cluster.ReadReplicaReply;
import io.rialto.proto.cluster.ReadReplicaRequest;
import io.rialto.proto.cluster.TryWaysReply;
import io.rialto.proto.cluster.TryWaysRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes new nodes in. A wrong address or a firewall that is open in one direction must never cost a
 * majority: all ways are tried before anything changes.
 */
public final class MembershipService extends MembershipGrpc.MembershipImplBase
    implements AutoCloseable {
  /** Addresses that are tried for one question. */
  private static final int WAYS_TRIED_MAX = 100;

  /** Room for an address and an id. */
  private static final int INTRODUCE_BYTES_MAX = 2 * Member.HOST_LENGTH_MAX;

  private static final Logger LOG = LoggerFactory.getLogger(MembershipService.class);

  private final RaftNode node;
  private final Membership membership;
  private final Transport transport;
  private final List<String> quoteProxies;
  private final Optional<Path> quoteKeys;
  private final ReachabilityProbe probe = new ReachabilityProbe();
  private final IdOffers offers = new IdOffers(Ticker.systemTicker());
  private final AtomicReference<String> warned = new AtomicReference<>();

  /**
   * @param quoteProxies host:port of each
   * @param quoteKeys the file with their public keys
   */
  public MembershipService(
      RaftNode node,
      Membership membership,
      Transport transport,
      List<String> quoteProxies,
      Optional<Path> quoteKeys) {
    this.node = node;
    this.membership = membership;
    this.transport = transport;
    this.quoteProxies = quoteProxies;
    this.quoteKeys = quoteKeys;
  }

  @Override
  public void introduce(IntroduceRequest request, StreamObserver<Introduction> replies) {
    if (request.getSerializedSize() > INTRODUCE_BYTES_MAX) {
      refuse(replies, Status.INVALID_ARGUMENT, "the address or the id is too long", null);
      return;
    }
    Introduction.Builder introduction =
        Introduction.newBuilder()
            .setClusterId(membership.clusterId())
            .addAllMembers(MemberProtos.of(membership.members()))
            .addAllReadReplicas(MemberProtos.of(membership.readReplicas()))
            .addAllFormerIds(membership.formerIds())
            .addAllQuoteProxies(quoteProxies);
    if (!request.getRaftEndpoint().isEmpty()) {
      introduction.setOfferedId(offerId(request));
    }
    try {
      if (quoteKeys.isPresent() && Files.exists(quoteKeys.get())) {
        introduction.addAllQuoteKeys(Files.readAllLines(quoteKeys.get()));
      }
      replies.onNext(introduction.build());
      replies.onCompleted();
    } catch (IOException e) {
      refuse(replies, Status.UNAVAILABLE, "the quote keys cannot be read", e);
    }
  }

  private String offerId(IntroduceRequest request) {
    Set<String> taken = new HashSet<>(membership.ids());
    taken.addAll(membership.formerIds());
    taken.addAll(node.storage().floors().idsElsewhere(request.getRaftEndpoint()));
    taken.add(request.getRefusedId());
    return offers.offer(request.getRaftEndpoint(), taken);
  }

  @Override
  public void announceFloor(NodeFloor floor, StreamObserver<AnnounceFloorReply> replies) {
    Leadership now = node.machine().leadership();
    if (!now.leading()
        || now.term() != floor.getTerm()
        || floor.getLogIndex() > node.machine().lastLogIndex()) {
      refuse(replies, Status.FAILED_PRECONDITION, "that is no entry of this leader's term", null);
      return;
    }
    try {
      node.storage().floors().announce(floor);
      replies.onNext(AnnounceFloorReply.getDefaultInstance());
      replies.onCompleted();
    } catch (IOException e) {
      refuse(replies, Status.UNAVAILABLE, "the floor cannot be stored", e);
    }
  }

  @Override
  public void tryWays(TryWaysRequest request, StreamObserver<TryWaysReply> replies) {
    if (request.getEndpointsCount() > WAYS_TRIED_MAX) {
      refuse(replies, Status.INVALID_ARGUMENT, "too many addresses", null);
      return;
    }
    TryWaysReply.Builder reply = TryWaysReply.newBuilder();
    if (request.hasNewcomer()) {
      reply.setObjection(objection(MemberProtos.read(request.getNewcomer())));
    }
    probe
        .closed(request.getEndpointsList())
        .thenAccept(
            closed -> {
              replies.onNext(reply.addAllClosed(closed).build());
              replies.onCompleted();
            });
  }

  /** Why a newcomer cannot be a member beside this node; empty if it can. */
  private String objection(Member newcomer) {
    return membership.isAnothers(newcomer)
        ? TakenId.knownTo(membership.nodeId(), newcomer.id())
        : "";
  }

  @Override
  public void join(JoinRequest request, StreamObserver<JoinReply> replies) {
    Member newcomer;
    try {
      newcomer = MemberProtos.read(request.getNewcomer());
    } catch (IllegalArgumentException e) {
      refuse(replies, Status.INVALID_ARGUMENT, e.getMessage(), e);
      return;
    }
    String objection = objection(request.getClusterId(), newcomer);
    if (objection == null && request.getAcceptsAnotherId() && hasRival(newcomer)) {
      objection = TakenId.knownTo(membership.nodeId(), newcomer.id());
    }
    if (objection != null) {
      refuse(replies, Status.FAILED_PRECONDITION, objection, null);
      return;
    }
    node.members()
        .admit(
            newcomer,
            request.getAppliedLogIndex(),
            () -> trial(newcomer, request.getNewestRowForm()))
        .thenApply(hasVote -> JoinReply.newBuilder().setHasVote(hasVote).build())
        .whenComplete((reply, failure) -> answer(newcomer, replies, reply, failure));
  }

  /** Whether a node at another address has prepared to join under the same id. */
  private boolean hasRival(Member newcomer) {
    return node.storage().floors().idsElsewhere(newcomer.raft().toString()).contains(newcomer.id());
  }

  @Override
  public void joinAsReadReplica(
      ReadReplicaRequest request, StreamObserver<ReadReplicaReply> replies) {
    Member replica;
    try {
      replica = MemberProtos.read(request.getReplica());
    } catch (IllegalArgumentException e) {
      refuse(replies, Status.INVALID_ARGUMENT, e.getMessage(), e);
      return;
    }
    String objection =
        request.hasAdmission()
            ? notLeaderOf(request.getClusterId())
            : objection(request.getClusterId(), replica);
    if (objection == null
        && request.getAcceptsAnotherId()
        && !membership.readReplicas().contains(replica)
        && hasRival(replica)) {
      objection = TakenId.knownTo(membership.nodeId(), replica.id());
    }
    if (objection != null) {
      refuse(replies, Status.FAILED_PRECONDITION, objection, null);
      return;
    }
    (request.hasAdmission()
            ? confirm(replica, request.getAdmission())
            : admitReplica(replica, request.getNewestRowForm()))
        .whenComplete((reply, failure) -> answer(replica, replies, reply, failure));
  }

  private CompletableFuture<ReadReplicaReply> admitReplica(Member replica, int newestFormat) {
    return node.replicas()
        .add(replica, () -> trial(replica, newestFormat))
        .thenApply(
            index ->
                ReadReplicaReply.newBuilder()
                    .setAdmission(
                        Admission.newBuilder()
                            .setClusterLife(node.machine().standing().clusterLife())
                            .setLogIndex(index))
                    .build());
  }

  private CompletableFuture<ReadReplicaReply> confirm(Member replica, Admission admission) {
    if (Incarnations.differ(admission.getClusterLife(), membership.cluster().incarnation())) {
      // A reply without the admission would make the replica exit for good.
      return CompletableFuture.failedFuture(
          Status.FAILED_PRECONDITION
              .withDescription(replica.id() + " is a read replica of another cluster")
              .asRuntimeException());
    }
    try {
      ReadReplicaReply.Builder reply = ReadReplicaReply.newBuilder();
      if (!node.replicas().wasRemoved(replica, admission.getLogIndex())) {
        reply.setAdmission(admission);
      }
      return CompletableFuture.completedFuture(reply.build());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private <R> void answer(Member newcomer, StreamObserver<R> replies, R reply, Throwable failure) {
    if (failure == null) {
      replies.onNext(reply);
      replies.onCompleted();
      return;
    }
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    warnOnce(newcomer.id() + " is not taken in: " + cause.getMessage());
    replies.onError(
        Status.fromThrowable(cause).getCode() == Status.Code.UNKNOWN
            ? Status.UNAVAILABLE
                .withDescription(cause.getMessage())
                .withCause(cause)
                .asRuntimeException()
            : cause);
  }

  /** A newcomer asks many times a second. */
  private void warnOnce(String sentence) {
    if (!sentence.equals(warned.getAndSet(sentence))) {
      LOG.warn("{}", sentence);
    }
  }

  private CompletableFuture<Void> trial(Member newcomer, int newestFormat) {
    int format = Math.max(node.machine().standing().rowForm(), Chassis.OLDEST_SERVED_FORM);
    CompletableFuture<List<String>> faults =
        newestFormat < format
            ? CompletableFuture.completedFuture(
                List.of(
                    newcomer.id()
                        + " cannot run storage format "
                        + format
                        + ": give it the cluster's version"))
            : tryAllWays(newcomer);
    return faults.thenAccept(MembershipService::requireNone);
  }

  private static void requireNone(List<String> closed) {
    if (!closed.isEmpty()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(String.join("; ", closed))
          .asRuntimeException();
    }
  }

  private String notLeaderOf(String clusterId) {
    if (!node.machine().leadership().leading()) {
      return "node " + membership.nodeId() + " does not lead";
    }
    if (!membership.clusterId().equals(clusterId)) {
      return "this is cluster " + membership.clusterId() + ", not " + clusterId;
    }
    return null;
  }

  private String objection(String clusterId, Member newcomer) {
    String notLeader = notLeaderOf(clusterId);
    if (notLeader != null) {
      return notLeader;
    }
    for (Member replica : membership.readReplicas()) {
      if (!replica.equals(newcomer) && replica.raft().equals(newcomer.raft())) {
        return "read replica %s has the address %s: remove it, or join with another --address"
            .formatted(replica.id(), replica.raft());
      }
    }
    if (!membership.has(newcomer.id()) && membership.isAnothers(newcomer)) {
      return objection(newcomer);
    }
    return membership.members().stream()
        .filter(member -> !member.equals(newcomer))
        .filter(
            member -> member.id().equals(newcomer.id()) || member.raft().equals(newcomer.raft()))
        .findAny()
        .map(TakenId::byMember)
        .orElse(null);
  }

  /**
   * Between the newcomer and all members that are there, in both directions; says what is not open.
   */
  private CompletableFuture<List<String>> tryAllWays(Member newcomer) {
    List<String> its = List.of(newcomer.raft().toString(), newcomer.service().toString());
    List<String> ours =
        membership.members().stream()
            .filter(member -> !member.id().equals(newcomer.id()))
            .flatMap(member -> Stream.of(member.raft().toString(), member.service().toString()))
            .toList();
    List<CompletableFuture<List<String>>> asked = new ArrayList<>();
    TryWaysRequest question =
        TryWaysRequest.newBuilder()
            .addAllEndpoints(its)
            .setNewcomer(MemberProtos.of(newcomer))
            .build();
    asked.add(probe.closed(its).thenApply(closed -> sentences(membership.nodeId(), closed)));
    for (Member other : membership.others()) {
      if (!other.id().equals(newcomer.id())) {
        // Who is down now cannot be asked, and need not be.
        asked.add(ask(other, question).exceptionally(down -> List.of()));
      }
    }
    // What this node cannot reach either is down, and no fault of the newcomer's.
    CompletableFuture<List<String>> down = probe.closed(ours);
    asked.add(
        ask(newcomer, TryWaysRequest.newBuilder().addAllEndpoints(ours).build())
            .thenCombine(
                down,
                (closed, gone) ->
                    closed.stream().filter(one -> gone.stream().noneMatch(one::endsWith)).toList())
            .exceptionally(failure -> List.of(unanswered(newcomer, failure))));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> asked.stream().flatMap(one -> one.join().stream()).toList());
  }

  private static String unanswered(Member newcomer, Throwable failure) {
    return newcomer.id()
        + " does not answer at "
        + newcomer.service()
        + ": "
        + PeerFailure.of(failure);
  }

  private CompletableFuture<List<String>> ask(Member member, TryWaysRequest question) {
    ManagedChannel channel = transport.to(member.service().toString()).directExecutor().build();
    CompletableFuture<List<String>> answer = new CompletableFuture<>();
    MembershipGrpc.newStub(channel)
        .withDeadlineAfter(TransportLimits.WAYS_TRIED_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .tryWays(
            question,
            new StreamObserver<>() {
              @Override
              public void onNext(TryWaysReply reply) {
                List<String> wrong = new ArrayList<>(sentences(member.id(), reply.getClosedList()));
                if (!reply.getObjection().isEmpty()) {
                  wrong.add(reply.getObjection());
                }
                answer.complete(wrong);
              }

              @Override
              public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {
                channel.shutdown();
              }
            });
    return answer.whenComplete((closed, failure) -> channel.shutdown());
  }

  private static List<String> sentences(String from, List<String> closed) {
    return closed.stream().map(to -> from + " cannot connect to " + to).toList();
  }

  private static void refuse(
      StreamObserver<?> replies, Status status, String description, Throwable cause) {
    replies.onError(status.withDescription(description).withCause(cause).asRuntimeException());
  }

  @Override
  public void close() {
    probe.close();
  }
}
