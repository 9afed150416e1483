package io.rialto.node.raft.safety;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * An episode: the leader stops for good, mostly when a new configuration has reached just one
 * follower. The others must serve without it. Each configuration has at least three voters.
 */
final class LostLeader implements Network.Watcher {
  /** A join takes three changes, of two entries each. */
  private static final int JOIN_ENTRIES = 6;

  private static final Duration CHANGE_WAIT = Duration.ofSeconds(15);
  private static final Duration FSYNC_WAIT = Duration.ofSeconds(1);

  private final WholeNode reached;
  private int entriesToPass;
  private long configurationIndex;
  private volatile String sender;

  private LostLeader(WholeNode reached, int entriesToPass) {
    this.reached = reached;
    this.entriesToPass = entriesToPass;
    configurationIndex = reached.durable().last().getIndex();
  }

  /** Needs at least three voters, and no procedure in progress. */
  static void run(
      WholeCluster cluster, Operator operator, Schedule schedule, Clients clients, Random random) {
    Trace trace = cluster.testbed.trace;
    List<WholeNode> followers = new ArrayList<>(cluster.voters());
    WholeNode first = cluster.leader().orElse(followers.get(0));
    followers.remove(first);
    WholeNode reached = Testbed.any(followers, random);
    boolean removes = followers.size() >= 3 && random.nextInt(4) > 0;
    boolean reachesLeaving = removes && random.nextBoolean();
    LostLeader trap =
        new LostLeader(reached, reachesLeaving ? 0 : random.nextInt(removes ? 2 : JOIN_ENTRIES));
    cluster.testbed.network.watch(trap);
    if (removes) {
      operator.remove(reachesLeaving ? reached : Testbed.any(followers, random));
    } else if (random.nextInt(4) > 0) {
      operator.join(cluster.newAddress(), WholeNode.Role.JOINED);
    }
    schedule.runUntil(CHANGE_WAIT, () -> trap.sender != null || operator.pending().isEmpty());
    trace.awaitAtMost(FSYNC_WAIT, trap::hasArrived);

    WholeNode leader = cluster.named(trap.sender).or(cluster::leader).orElse(first);
    operator.loseForGood(leader);
    cluster.testbed.network.watch(schedule.ambush);
    if (!reached.knownVoters().contains(reached.id) && cluster.voters().contains(reached)) {
      trace.reach(RareState.LEAVING_VOTER_OUTLIVES_LEADER);
    }
    schedule.addFaults(random.nextInt(3), random);
    long end = leader.durable().last().getIndex();
    trace.require(
        schedule.runUntil(ClusterSearch.RECOVERY_WAIT, () -> clients.acknowledgedIndex() > end + 1),
        () -> "the voters " + cluster.voters() + " do not serve without " + leader);
  }

  private synchronized boolean hasArrived() {
    return reached.durable().last().getIndex() >= configurationIndex;
  }

  @Override
  public synchronized Object arrives(String id, Object request) {
    if (!(request instanceof AppendEntriesRequestProto append) || append.getEntriesCount() == 0) {
      return request;
    }
    for (LogEntryProto entry : append.getEntriesList()) {
      if (sender == null
          && entry.hasConfigurationEntry()
          && entry.getIndex() > configurationIndex) {
        configurationIndex = entry.getIndex();
        sender = entriesToPass-- == 0 ? Messages.sender(request) : null;
      }
    }
    boolean isHeld =
        Messages.sender(request).equals(sender)
            && Messages.lastEntry(append).getIndex() >= configurationIndex;
    return isHeld && !id.equals(reached.id) ? null : request;
  }
}
