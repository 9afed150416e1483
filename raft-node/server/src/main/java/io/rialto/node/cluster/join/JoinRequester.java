package io.rialto.node.cluster.join;

import io.grpc.ManagedChannel;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.cluster.bootstrap.LeaderQuestions;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.member.Membership;
import io.rialto.node.process.Reasons;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.JoinReply;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.MembershipGrpc;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Has the cluster take this node in: asks the leader, whoever that is at the moment, until this
 * node is a voter. {@code JoinStart} lists the states of a join.
 */
public final class JoinRequester implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JoinRequester.class);
  private static final String LISTENS =
      "this node is a learner, and gets a vote when it has caught up";

  private final Membership membership;
  private final io.rialto.proto.cluster.Member self;
  private final LeaderQuestions leader;
  private final LongSupplier appliedIndex;
  private final IdChange ids;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("rialto-joining").unstarted(this::join);
  private volatile String reason;

  /**
   * @param self this node as the contract writes it
   * @param appliedIndex up to which it has applied the log
   */
  public JoinRequester(
      Membership membership,
      io.rialto.proto.cluster.Member self,
      LongSupplier appliedIndex,
      IdChange ids,
      Transport transport) {
    this.ids = ids;
    this.appliedIndex = appliedIndex;
    this.membership = membership;
    this.self = self;
    this.leader = new LeaderQuestions(membership, transport);
  }

  /** To be called once the engine has started; returns at once. */
  public void start() {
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
        leader.ask(this::ask).map(ids::after).ifPresent(this::explain);
        TimeUnit.MILLISECONDS.sleep(BootstrapLimits.ROLL_CALL_MILLIS);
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

  /** Empty if the leader has given this node a vote. */
  private Optional<String> ask(ManagedChannel channel) {
    JoinRequest request;
    try {
      request = request();
    } catch (IOException e) {
      return Optional.of("the data directory cannot be used: " + Reasons.of(e));
    }
    JoinReply reply =
        MembershipGrpc.newBlockingStub(channel)
            .withDeadlineAfter(JoinLimits.JOIN_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .join(request);
    return reply.getHasVote() ? Optional.empty() : Optional.of(LISTENS);
  }

  private JoinRequest request() throws IOException {
    long applied = appliedIndex.getAsLong();
    if (applied > 0) {
      // This request may make the node a voter.
      ids.mark().end();
    }
    return JoinRequest.newBuilder()
        .setClusterId(membership.clusterId())
        .setNewcomer(self)
        .setNewestRowForm(Chassis.DEVELOPMENT_FORM)
        .setAppliedLogIndex(applied)
        .setAcceptsAnotherId(ids.acceptsAnotherId())
        .build();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
