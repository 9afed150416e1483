package io.rialto.node.raft.ratis;

import io.rialto.node.member.Membership;
import io.rialto.node.raft.Configuration;
import io.rialto.ratis.PatchContext;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A newcomer's time without a vote: it answers candidates, and is none itself.
 *
 * <p>The engine (3.3.1) has no such role. Its follower ends when a leader is silent and it finds
 * that it has no vote. Its listener, and a node that it is still bringing up, refuse candidates,
 * though these need the vote from the promotion's first entry on: a leader's death then would leave
 * nobody to be elected. So a newcomer is a follower whose elections are paused. A read replica
 * stays one.
 */
public final class LearnerMode {
  private static final Logger LOG = LoggerFactory.getLogger(LearnerMode.class);

  /**
   * Well below the shortest election timeout: who has got a vote may be the only one that can win.
   */
  private static final long LOOK_MILLIS = 20;

  private final RaftServer.Division engine;
  private final Membership membership;
  private final ScheduledExecutorService thread;

  public LearnerMode(
      RaftServer.Division engine, Membership membership, ScheduledExecutorService thread) {
    this.engine = engine;
    this.membership = membership;
    this.thread = thread;
  }

  /**
   * To be called when any node's engine has started; ends by itself when the node is a member.
   *
   * @param isRefilling whether its log may end before the entry that made it a member
   */
  public void start(boolean isRefilling) {
    if (!membership.has(membership.nodeId())
        && (membership.isNewcomer() || isRefilling || hasVote())) {
      look();
      RatisInternals.follow(engine);
      RatisInternals.run(engine);
    } else if (hasVote()
        && !engine
            .getRaftConf()
            .getCurrentPeers()
            .contains(Configuration.peer(membership.self()))) {
      // Ratis starts it like a newcomer, although the removal may still need its vote.
      RatisInternals.run(engine);
    }
  }

  /** In either half of a joint configuration. */
  private boolean hasVote() {
    return engine.getRaftConf().getPeer(engine.getId()) != null;
  }

  /**
   * A vote counts from the moment that it is in the log, and may be taken back until it is
   * committed.
   */
  private void look() {
    boolean isMember = membership.has(membership.nodeId());
    PatchContext.of(engine).setJoining(!isMember && membership.isNewcomer());
    RatisInternals.pauseElections(engine, !isMember && !hasVote());
    if (!isMember && !membership.isReadReplica()) {
      try {
        thread.schedule(this::look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException stopping) {
        LOG.debug("stopping: this node gets no vote any more", stopping);
      }
    }
  }
}
