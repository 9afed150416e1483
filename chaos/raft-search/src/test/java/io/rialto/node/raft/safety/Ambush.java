package io.rialto.node.raft.safety;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;

/**
 * Partitions the network at a moment that random timing would rarely hit: just after a wipe, a vote
 * or a change of members. Thread-safe.
 */
final class Ambush implements Network.Watcher {
  /** The partition has then lasted long enough for an election and a commit. */
  private static final int REQUESTS_FOR_AN_ELECTION = 3;

  private final WholeCluster cluster;
  private final FaultBudget budget;
  private final Trace trace;
  private final Map<Moment, Random> awaited = new EnumMap<>(Moment.class);
  private Strike strike;
  private boolean isHolding;
  private int outdatedRequests;

  enum Moment {
    /** A leader is about to reach a node that has lost its log. */
    EMPTY_NODE_FOUND,
    /** A damaged node has received a part of what it lacks. */
    CATCH_UP_BEGUN,
    VOTE_REQUESTED,
    /** The first follower has received a new configuration. */
    CHANGE_APPENDED
  }

  /** The two ends of the request at which the ambush struck. */
  record Strike(String sender, String receiver) {}

  Ambush(WholeCluster cluster, FaultBudget budget) {
    this.cluster = cluster;
    this.budget = budget;
    trace = cluster.testbed.trace;
  }

  /** Waits for one occurrence of the moment. */
  synchronized void lay(Moment next, Random choices) {
    awaited.put(next, new Random(choices.nextLong()));
  }

  synchronized void cancel() {
    awaited.clear();
    strike = null;
  }

  synchronized Optional<Strike> takeStrike() {
    Optional<Strike> taken = Optional.ofNullable(strike);
    strike = null;
    return taken;
  }

  /** Leaves a partition alone that has just been made. */
  synchronized void healNetwork() {
    if (strike == null) {
      isHolding = false;
      cluster.testbed.network.heal();
    }
  }

  @Override
  public synchronized Object arrives(String id, Object request) {
    Optional<WholeNode> damaged = budget.damaged().filter(node -> node.id.equals(id));
    if (request instanceof RequestVoteRequestProto vote) {
      damaged.ifPresent(voter -> countRareStates(voter, vote));
    }
    Moment moment =
        awaited.keySet().stream()
            .filter(each -> isDue(each, damaged, request))
            .findFirst()
            .orElse(null);
    if (moment == null || isHolding) {
      return request;
    }
    trace.add("an ambush strikes " + id + ": " + moment);
    isHolding = true;
    outdatedRequests = 0;
    strike = new Strike(cluster.testbed.invariants.sender(request), id);
    Random random = awaited.remove(moment);
    cluster.testbed.network.split(side(damaged.isPresent(), random));
    return switch (moment) {
      case EMPTY_NODE_FOUND -> null;
      case CATCH_UP_BEGUN -> beginningOf((AppendEntriesRequestProto) request, random);
      case VOTE_REQUESTED, CHANGE_APPENDED -> request;
    };
  }

  private void countRareStates(WholeNode voter, RequestVoteRequestProto vote) {
    if (wouldElectOutdatedNode(voter, vote) && ++outdatedRequests == REQUESTS_FOR_AN_ELECTION) {
      trace.reach(RareState.OUTDATED_CANDIDATE_ASKS_REBUILT_NODE);
    }
    if (!vote.getPreVote()
        && voter.durable().last().getIndex() < 0
        && cluster
            .named(Messages.sender(vote))
            .filter(candidate -> candidate.knownVoters().size() == 2)
            .flatMap(WholeNode::raft)
            .filter(raft -> raft.monitor().appliedIndex() > 0)
            .isPresent()) {
      trace.reach(RareState.EMPTY_LOG_DECIDES_ELECTION);
    }
  }

  /** Whether only the voter's floor stands against it. */
  private boolean wouldElectOutdatedNode(WholeNode voter, RequestVoteRequestProto vote) {
    return isHolding
        && vote.getPreVote()
        && voter.durable().last().getIndex() <= vote.getCandidateLastEntry().getIndex()
        && voter.waits().orElse("").contains("started empty")
        && cluster
            .named(Messages.sender(vote))
            .filter(
                candidate -> cluster.isOutdated(candidate) && candidate.knownVoters().size() <= 3)
            .isPresent();
  }

  private boolean isDue(Moment moment, Optional<WholeNode> damaged, Object request) {
    if (request instanceof RequestVoteRequestProto vote) {
      return moment == Moment.VOTE_REQUESTED && !vote.getPreVote();
    }
    return request instanceof AppendEntriesRequestProto append
        && switch (moment) {
          case EMPTY_NODE_FOUND ->
              damaged.filter(node -> node.durable().last().getIndex() < 0).isPresent();
          case CATCH_UP_BEGUN ->
              damaged.filter(node -> beginsItsLog(append, node.durable())).isPresent();
          case CHANGE_APPENDED ->
              append.getEntriesList().stream()
                      .anyMatch(
                          entry ->
                              entry.hasConfigurationEntry()
                                  && entry.getIndex() > append.getLeaderCommit())
                  && awaited.get(moment).nextInt(3) == 0;
          case VOTE_REQUESTED -> false;
        };
  }

  private static boolean beginsItsLog(AppendEntriesRequestProto append, DurableState disk) {
    return disk.log().isEmpty()
        && append.getEntriesCount() > 0
        && append.getEntries(0).getIndex() == disk.snapshot().getIndex() + 1;
  }

  /** The nodes that know least are the most dangerous company for one that has lost data. */
  private Set<String> side(boolean isReceiverDamaged, Random random) {
    Set<String> side = new HashSet<>();
    for (WholeNode node : cluster.nodes) {
      if (isReceiverDamaged ? cluster.isOutdated(node) : random.nextInt(3) == 0) {
        side.add(node.id);
      }
    }
    side.add(strike.receiver());
    if (isReceiverDamaged) {
      side.remove(strike.sender());
    }
    return side;
  }

  /**
   * What a leader with a smaller buffer would have sent. It often ends before the first change of
   * members.
   */
  private static AppendEntriesRequestProto beginningOf(
      AppendEntriesRequestProto append, Random random) {
    long unchanged =
        append.getEntriesList().stream()
            .takeWhile(entry -> entry.getConfigurationEntry().getOldPeersCount() == 0)
            .count();
    int count = random.nextInt(5) > 0 ? (int) unchanged : random.nextInt(append.getEntriesCount());
    return append.toBuilder()
        .clearEntries()
        .addAllEntries(append.getEntriesList().subList(0, count))
        .build();
  }
}
