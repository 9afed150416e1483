package io.rialto.node.raft.server;

import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.EngineOrders;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.election.EarlyElection;
import io.rialto.node.raft.election.RefusalDetector;
import io.rialto.node.raft.fitness.FitnessMonitor;
import io.rialto.node.raft.ratis.Submissions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who leads, and the ways for this node to give leadership up. */
public final class LeadershipControl implements Submissions.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipControl.class);

  private final DivisionSource division;
  private final MachineHost host;
  private final EarlyElection earlyElection;
  private final EngineOrders orders;
  private final FitnessMonitor fitness;
  private final RefusalDetector refusals = new RefusalDetector();
  private final List<Consumer<Leadership>> leadershipListeners = new CopyOnWriteArrayList<>();
  private Leadership announced = new Leadership(false, 0, null);

  LeadershipControl(
      DivisionSource division,
      MachineHost host,
      EarlyElection earlyElection,
      EngineOrders orders,
      FitnessMonitor fitness) {
    this.division = division;
    this.host = host;
    this.earlyElection = earlyElection;
    this.orders = orders;
    this.fitness = fitness;
  }

  Leadership leadership() {
    try {
      DivisionInfo info = division.get().getInfo();
      RaftPeerId leader = info.getLeaderId();
      boolean known = leader != null && !earlyElection.isLost(leader);
      boolean leading = host.leaderReady() && info.isLeader();
      return new Leadership(leading, info.getCurrentTerm(), known ? leader.toString() : null);
    } catch (IOException e) {
      return new Leadership(false, 0, null);
    }
  }

  /**
   * Gives leadership up, if this node has it; the nodes then elect a leader, which may be this one
   * again. Any thread; waits only until a thread of Ratis has taken the request.
   */
  public void stepDown() {
    orders
        .handOver(null)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                LOG.warn("this node could not step down", failure);
              }
            });
  }

  /**
   * Hands leadership to another member. Any thread.
   *
   * @param nodeId null for whichever the others elect
   * @return ends when this node no longer leads; fails if it never did, or still does
   */
  public CompletableFuture<Void> transferLeadership(String nodeId) {
    return orders.handOver(nodeId);
  }

  /**
   * Hands leadership over soon, for lack of disk space; says whether this node leads. Any thread.
   */
  public boolean giveWay() {
    fitness.diskIsNearlyFull();
    return leadership().leading();
  }

  @Override
  public void accepted() {
    refusals.accepted();
  }

  /** Steps down if Ratis has long refused every entry without a reason. */
  @Override
  public void refused(Throwable cause) {
    if (refusals.refused(isRefusalExpected(), System.nanoTime())) {
      LOG.warn(
          "Ratis has refused this leader's entries for {} ms, so it steps down: {}",
          RaftLimits.REFUSED_MILLIS_MAX,
          String.valueOf(cause));
      // Not on this thread, which may hold a lock that Ratis' pool waits for.
      Schedulers.threadPerTask("raft-step-down").execute(this::stepDown);
    }
  }

  /**
   * While entries wait to be applied, a refusal may be backpressure, and a successor would have the
   * same work. A sole voter has no successor.
   */
  private boolean isRefusalExpected() {
    if (!leadership().leading() || orders.isHandingOver()) {
      return true;
    }
    try {
      RaftServer.Division server = division.get();
      return server.getInfo().getLastAppliedIndex() < server.getRaftLog().getNextIndex() - 1
          || server.getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER).size() == 1;
    } catch (IOException e) {
      LOG.debug("starting or stopping: this node has no log", e);
      return true;
    }
  }

  void onLeadershipChange(Consumer<Leadership> listener) {
    leadershipListeners.add(listener);
  }

  void announceLeadership() {
    Leadership now = leadership();
    if (!now.equals(announced)) {
      announced = now;
      LOG.info(
          "term {}: {}",
          now.term(),
          now.leading()
              ? "this node leads and is ready"
              : now.leaderId() == null ? "no leader is known" : now.leaderId() + " leads");
      leadershipListeners.forEach(listener -> listener.accept(now));
    }
  }
}
