package io.rialto.node.bootstrap;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.JoinReply;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Has the cluster take this node in: asks the leader, whoever that is at the moment, until this
 * node is a member.
 */
public final class JoinRequester implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JoinRequester.class);
  private static final String LISTENS =
      "this node is a listener, and gets a vote when it has caught up";

  private final Membership membership;
  private final io.rialto.proto.cluster.Member self;
  private final Transport transport;
  private final LongSupplier appliedIndex;
  private final Thread thread = new Thread(this::join, "rialto-joining");
  private volatile String reason;
  private Supplier<String> unfit;

  /**
   * @param self this node as the contract writes it
   * @param appliedIndex up to which it has applied the log
   */
  public JoinRequester(
      Membership membership,
      io.rialto.proto.cluster.Member self,
      LongSupplier appliedIndex,
      Transport transport) {
    this.appliedIndex = appliedIndex;
    this.membership = membership;
    this.self = self;
    this.transport = transport;
    thread.setDaemon(true);
  }

  /**
   * To be called once the engine has started; returns at once.
   *
   * @param whyNoVote while it gives a reason, not null, this node stays a listener
   */
  public void start(Supplier<String> whyNoVote) {
    unfit = whyNoVote;
    if (!isMember()) {
      reason = "joining: the leader has not taken this node in yet";
      thread.start();
    }
  }

  /** Why this node is no member yet; null once it is. Any thread. */
  public String reason() {
    return reason;
  }

  private boolean isMember() {
    return membership.ids().contains(membership.nodeId());
  }

  private void join() {
    try {
      while (!isMember()) {
        askLeader().ifPresent(this::explain);
        TimeUnit.MILLISECONDS.sleep(Limits.ROLL_CALL_MILLIS);
      }
      reason = null;
      LOG.info("this node is a member");
    } catch (InterruptedException stopping) {
      LOG.debug("stopping: this node does not join any more");
    }
  }

  private void explain(String why) {
    String sentence = "joining: " + why;
    if (!sentence.equals(reason)) {
      LOG.atLevel(why.equals(LISTENS) ? Level.INFO : Level.WARN).log("{}", sentence);
    }
    reason = sentence;
  }

  /** Empty if it has given this node a vote. */
  private Optional<String> askLeader() {
    String why = "no member answers";
    for (Member member : membership.others()) {
      Optional<NodeStatus> status = call(member.service().toString(), this::status);
      Optional<String> leader = status.flatMap(JoinRequester::leader);
      if (leader.isPresent()) {
        return call(leader.get(), this::ask).orElse(Optional.of("the leader does not answer"));
      }
      why = status.isPresent() ? "nobody leads" : why;
    }
    return Optional.of(why);
  }

  private static Optional<String> leader(NodeStatus status) {
    return status.getMembersList().stream()
        .filter(member -> member.getNodeId().equals(status.getLeaderId()))
        .map(io.rialto.proto.cluster.Member::getEndpoint)
        .findAny();
  }

  private NodeStatus status(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Limits.ROLL_CALL_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }

  private Optional<String> ask(ManagedChannel channel) {
    // The index first: whatever it covers is in the state that is judged.
    long applied = appliedIndex.getAsLong();
    String objection = unfit.get();
    try {
      JoinReply reply =
          MembershipGrpc.newBlockingStub(channel)
              .withDeadlineAfter(Limits.JOIN_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .join(
                  JoinRequest.newBuilder()
                      .setClusterId(membership.clusterId())
                      .setNewcomer(self)
                      .setAppliedLogIndex(objection == null ? applied : 0)
                      .build());
      return reply.getHasVote()
          ? Optional.empty()
          : Optional.of(Objects.requireNonNullElse(objection, LISTENS));
    } catch (StatusRuntimeException refused) {
      return Optional.of(
          refused.getStatus().getDescription() == null
              ? refused.getMessage()
              : refused.getStatus().getDescription());
    }
  }

  private <T> Optional<T> call(String endpoint, Function<ManagedChannel, T> question) {
    ManagedChannel channel = transport.to(endpoint).directExecutor().build();
    try {
      return Optional.of(question.apply(channel));
    } catch (StatusRuntimeException noAnswer) {
      LOG.debug("{} does not answer", endpoint, noAnswer);
      return Optional.empty();
    } finally {
      channel.shutdownNow();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
