package io.rialto.chaos.run;

import io.rialto.chaos.report.Availability.Lane;
import io.rialto.chaos.report.Availability.Membership;
import io.rialto.chaos.report.Availability.Span;
import io.rialto.chaos.report.Availability.State;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What each node was when, as far as it was seen. A state counts only while looks confirm it: the
 * time in which a running node does not answer is unknown. Thread-safe.
 */
final class NodeStates {

  /** A node that has not answered for longer than this may have been anything meanwhile. */
  static final long SILENCE_MILLIS = 1_000;

  /** After so many changes, the rest of a node's run is unknown. */
  static final int CHANGES_MAX = 20_000;

  private record Change(State state, long term, long atMillis) {}

  private static final class Track {
    private final List<Change> changes = new ArrayList<>();
    private long confirmedMillis;

    private Change last() {
      return changes.get(changes.size() - 1);
    }

    private boolean isGone() {
      State state = last().state();
      return state == State.DOWN || state == State.CRASHED || state == State.REMOVED;
    }

    /** The latest look is too old to say what the node has been since. */
    private void doubt(long atMillis) {
      boolean lasts = isGone() || last().state() == State.STARTING;
      if (!lasts && atMillis - confirmedMillis > SILENCE_MILLIS) {
        // What was seen counts until the next look was due.
        change(State.UNKNOWN, 0, confirmedMillis + RunLimits.LOOK_EVERY.toMillis());
      }
    }

    private void see(State state, long term, long atMillis) {
      doubt(atMillis);
      change(state, term, atMillis);
      confirmedMillis = Math.max(confirmedMillis, atMillis);
    }

    private void change(State state, long term, long atMillis) {
      if (changes.size() <= CHANGES_MAX && (last().state() != state || last().term() != term)) {
        long at = Math.max(atMillis, last().atMillis());
        changes.add(
            changes.size() < CHANGES_MAX
                ? new Change(state, term, at)
                : new Change(State.UNKNOWN, 0, at));
      }
    }
  }

  private final Map<String, Track> tracks = new LinkedHashMap<>();
  private final List<Membership> memberships = new ArrayList<>();
  private long leaderTerm;

  /**
   * The cluster consists of these nodes now.
   *
   * @param voters count until a leader names them
   */
  synchronized void listed(List<String> nodes, List<String> voters, long atMillis) {
    if (memberships.isEmpty()) {
      memberships.add(new Membership(0, voters.stream().sorted().toList()));
    }
    State first = tracks.isEmpty() ? State.UNKNOWN : State.STARTING;
    for (String node : nodes) {
      if (!tracks.containsKey(node)) {
        Track track = new Track();
        track.changes.add(new Change(first, 0, atMillis));
        track.confirmedMillis = atMillis;
        tracks.put(node, track);
      }
    }
    tracks.forEach(
        (node, track) -> {
          if (!nodes.contains(node)) {
            track.see(State.REMOVED, 0, atMillis);
          }
        });
  }

  /** A member's process runs; all but nodes are ignored, here and below. */
  synchronized void running(String member, boolean isPaused, long atMillis) {
    Track track = tracks.get(member);
    if (track != null && isPaused) {
      track.see(State.PAUSED, 0, atMillis);
    } else if (track != null && track.isGone()) {
      track.see(State.STARTING, 0, atMillis);
    }
  }

  /** A member's process has ended. */
  synchronized void ended(String member, boolean isByFault, long atMillis) {
    Track track = tracks.get(member);
    if (track != null) {
      track.see(isByFault ? State.DOWN : State.CRASHED, 0, atMillis);
    }
  }

  synchronized void answered(String node, NodeStatus status, boolean hasVoteFloor, long atMillis) {
    Track track = tracks.get(node);
    // An answer may arrive after its process was seen to have ended.
    if (track == null || track.isGone()) {
      return;
    }
    long startedMillis = atMillis - status.getUptimeMillis();
    if (startedMillis > track.confirmedMillis) {
      // It was restarted between two looks.
      track.doubt(startedMillis);
      track.change(State.STARTING, 0, startedMillis);
    }
    track.see(state(node, status, hasVoteFloor), status.getTerm(), atMillis);
    if (status.getRole() == Role.LEADER && status.getReady() && status.getTerm() >= leaderTerm) {
      leaderTerm = status.getTerm();
      List<String> voters =
          status.getMembersList().stream().map(Member::getNodeId).sorted().toList();
      if (!voters.equals(memberships.get(memberships.size() - 1).voters())) {
        memberships.add(new Membership(atMillis, voters));
      }
    }
  }

  private static State state(String node, NodeStatus status, boolean hasVoteFloor) {
    if (status.getBlank() && !status.getReady()) {
      return State.EMPTY;
    }
    return switch (status.getRole()) {
      case LEADER -> State.LEADER;
      case CANDIDATE -> State.CANDIDATE;
      case FOLLOWER -> follower(node, status, hasVoteFloor);
      case ROLE_UNSPECIFIED, UNRECOGNIZED -> State.STARTING;
    };
  }

  private static State follower(String node, NodeStatus status, boolean hasVoteFloor) {
    if (status.getReadReplica()) {
      return State.READ_REPLICA;
    }
    if (status.getListenersList().stream().map(Member::getNodeId).anyMatch(node::equals)) {
      return State.LEARNER;
    }
    return hasVoteFloor ? State.VOTE_FLOOR : State.FOLLOWER;
  }

  synchronized List<Membership> memberships() {
    return List.copyOf(memberships);
  }

  /** The lanes up to the end of the run. */
  synchronized List<Lane> lanes(long endMillis) {
    List<Lane> lanes = new ArrayList<>();
    tracks.forEach(
        (node, track) -> {
          track.doubt(endMillis);
          lanes.add(new Lane(node, spans(track.changes, endMillis)));
        });
    return lanes;
  }

  private static List<Span> spans(List<Change> changes, long endMillis) {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      long to = i + 1 < changes.size() ? changes.get(i + 1).atMillis() : endMillis;
      long from = change.atMillis();
      to = Math.min(to, endMillis);
      if (from < to) {
        spans.add(new Span(change.state(), change.term(), from, to));
      }
    }
    return spans;
  }
}
