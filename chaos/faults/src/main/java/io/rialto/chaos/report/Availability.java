package io.rialto.chaos.report;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * What each node did during a run, when no quorum could exist, and which outages that explains.
 * Times are as in {@link RunReport}.
 */
public record Availability(
    List<Lane> lanes,
    List<Membership> memberships,
    List<QuorumLoss> quorumLosses,
    List<LongOutage> longOutages) {

  /** An outage is long, and gets an explanation, from this length on. */
  public static final long LONG_OUTAGE_MILLIS = 2_000;

  /** Covers the detection of a failure, the election, and the clients' search for the leader. */
  public static final long ELECTION_MILLIS = 5_000;

  /** What a node was seen to be. */
  public enum State {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    /** It has lost part of its log, and restricts its votes until it has caught up. */
    VOTE_FLOOR,
    LEARNER,
    READ_REPLICA,
    /** Its process runs, and takes no part yet. */
    STARTING,
    /** It runs on an empty directory. */
    EMPTY,
    PAUSED,
    /** A fault has ended its process. */
    DOWN,
    /** Its process has ended, and no fault explains that. */
    CRASHED,
    /** Its process runs, and does not answer. */
    UNKNOWN,
    REMOVED;

    /** As JSON and style sheets have it: {@code vote-floor}. */
    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * A node's time in one state.
   *
   * @param term 0 if the node did not say
   */
  public record Span(State state, long term, long fromMillis, long toMillis) {}

  /** A node's states in their order, without gaps, from when it was first seen. */
  public record Lane(String node, List<Span> spans) {}

  /** Who votes from a moment on. */
  public record Membership(long fromMillis, List<String> voters) {}

  /**
   * A time in which the faults left no majority of the voters able to work together.
   *
   * @param causes each names a node and its fault, such as {@code n1 torn-log}
   */
  public record QuorumLoss(long fromMillis, long toMillis, List<String> causes) {}

  /**
   * A long time in which no command was answered.
   *
   * @param expected whether the faults explain it
   * @param unexplainedMillis how much of it is neither without a quorum nor allowed for an election
   * @param explanation for people
   */
  public record LongOutage(
      long fromMillis,
      long toMillis,
      boolean expected,
      long unexplainedMillis,
      String explanation) {

    long lengthMillis() {
      return toMillis - fromMillis;
    }

    String word() {
      return expected ? "expected" : "suspicious";
    }
  }

  /** How many long outages the faults do not explain. */
  public long suspiciousOutages() {
    return longOutages.stream().filter(outage -> !outage.expected()).count();
  }

  /** For how long no quorum could exist, in all. */
  public long noQuorumMillis() {
    return quorumLosses.stream().mapToLong(loss -> loss.toMillis() - loss.fromMillis()).sum();
  }

  /** The outages that deserve a look most: the suspicious ones first, and then the longest. */
  List<LongOutage> worstOutages(int countMax) {
    return longOutages.stream()
        .sorted(
            Comparator.comparing(LongOutage::expected)
                .thenComparingLong(outage -> -outage.lengthMillis()))
        .limit(countMax)
        .sorted(Comparator.comparingLong(LongOutage::fromMillis))
        .toList();
  }

  /** The long outages in a sentence. */
  String summary() {
    String subject = "Outages of " + LoadChart.duration(LONG_OUTAGE_MILLIS) + " or more: ";
    if (longOutages.isEmpty()) {
      return subject + "none.";
    }
    long suspicious = suspiciousOutages();
    return subject
        + (longOutages.size() - suspicious)
        + " expected, "
        + suspicious
        + " suspicious.";
  }
}
