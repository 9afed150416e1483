package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.report.Availability.Membership;
import io.rialto.chaos.report.Availability.Span;
import io.rialto.chaos.report.Availability.State;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeStatesTest {

  private static final List<String> THREE = List.of("n1", "n2", "n3");

  private final NodeStates states = new NodeStates();

  @BeforeEach
  void begin() {
    states.listed(THREE, THREE, 0);
  }

  @Test
  void aKilledLeaderIsDownThenStartsThenFollowsInALaterTerm() {
    answer("n1", status(Role.LEADER, 1), 0);
    states.ended("n1", true, 500);
    answer("n1", status(Role.LEADER, 1), 510);
    states.running("n1", false, 4_000);
    states.answered("n1", status(Role.FOLLOWER, 1).setUptimeMillis(3_100).build(), true, 7_000);
    answer("n1", status(Role.FOLLOWER, 2), 7_500);

    assertThat(spans("n1", 8_000))
        .containsExactly(
            new Span(State.LEADER, 1, 0, 500),
            new Span(State.DOWN, 0, 500, 4_000),
            new Span(State.STARTING, 0, 4_000, 7_000),
            new Span(State.VOTE_FLOOR, 1, 7_000, 7_500),
            new Span(State.FOLLOWER, 2, 7_500, 8_000));
  }

  @Test
  void theTimeInWhichANodeDoesNotAnswerIsUnknown() {
    answer("n1", status(Role.LEADER, 1), 0);
    states.running("n1", false, 2_000);
    answer("n1", status(Role.LEADER, 1), 5_000);

    assertThat(spans("n1", 9_000))
        .containsExactly(
            new Span(State.LEADER, 1, 0, 250),
            new Span(State.UNKNOWN, 0, 250, 5_000),
            new Span(State.LEADER, 1, 5_000, 5_250),
            new Span(State.UNKNOWN, 0, 5_250, 9_000));
    assertThat(spans("n2", 9_000)).containsExactly(new Span(State.UNKNOWN, 0, 0, 9_000));
  }

  @Test
  void aRestartBetweenTwoLooksShowsInTheUptime() {
    answer("n1", status(Role.LEADER, 1), 0);
    answer("n1", status(Role.FOLLOWER, 2).setUptimeMillis(3_800), 4_000);

    assertThat(spans("n1", 4_500))
        .containsExactly(
            new Span(State.LEADER, 1, 0, 200),
            new Span(State.STARTING, 0, 200, 4_000),
            new Span(State.FOLLOWER, 2, 4_000, 4_500));
  }

  @Test
  void pausesCrashesEmptyNodesAndReadReplicasAreToldApart() {
    answer("n1", status(Role.FOLLOWER, 1).setReadReplica(true), 0);
    states.running("n1", true, 500);
    states.ended("n1", false, 1_000);
    answer("n2", status(Role.ROLE_UNSPECIFIED, 0).setBlank(true), 0);
    states.ended("quote-proxy", true, 1_000);

    assertThat(spans("n1", 1_200))
        .map(Span::state)
        .containsExactly(State.READ_REPLICA, State.PAUSED, State.CRASHED);
    assertThat(spans("n2", 1_200).get(0).state()).isEqualTo(State.EMPTY);
    assertThat(states.lanes(1_200)).hasSize(3);
  }

  @Test
  void aReplacementShowsInTheLanesAndInTheMembershipThatTheNewestLeaderNames() {
    List<String> later = List.of("n1", "n2", "n4");
    states.listed(List.of("n1", "n2", "n3", "n4"), THREE, 1_000);
    answer("n4", status(Role.FOLLOWER, 2).addListeners(member("n4")), 2_000);
    answer("n1", leader(2, later), 2_500);
    answer("n3", leader(1, THREE), 2_500);
    answer("n4", status(Role.FOLLOWER, 2), 2_500);
    states.listed(later, later, 2_800);

    assertThat(spans("n4", 3_000))
        .containsExactly(
            new Span(State.STARTING, 0, 1_000, 2_000),
            new Span(State.LEARNER, 2, 2_000, 2_500),
            new Span(State.FOLLOWER, 2, 2_500, 3_000));
    assertThat(spans("n3", 3_000)).endsWith(new Span(State.REMOVED, 0, 2_800, 3_000));
    assertThat(states.memberships())
        .containsExactly(new Membership(0, THREE), new Membership(2_500, later));
  }

  @Test
  void aNodeThatChangesWithoutEndBecomesUnknown() {
    int end = 2 * NodeStates.CHANGES_MAX;
    for (int i = 1; i < end; i++) {
      answer("n1", status(Role.CANDIDATE, i), i);
    }

    assertThat(spans("n1", end))
        .hasSize(NodeStates.CHANGES_MAX + 1)
        .endsWith(new Span(State.UNKNOWN, 0, NodeStates.CHANGES_MAX, end));
  }

  private void answer(String node, NodeStatus.Builder status, long atMillis) {
    states.answered(node, status.build(), false, atMillis);
  }

  private static NodeStatus.Builder status(Role role, long term) {
    return NodeStatus.newBuilder().setRole(role).setTerm(term).setUptimeMillis(1_000_000);
  }

  private static NodeStatus.Builder leader(long term, List<String> voters) {
    return status(Role.LEADER, term)
        .setReady(true)
        .addAllMembers(voters.stream().map(NodeStatesTest::member).toList());
  }

  private static Member member(String node) {
    return Member.newBuilder().setNodeId(node).build();
  }

  private List<Span> spans(String node, long endMillis) {
    return states.lanes(endMillis).stream()
        .filter(lane -> lane.node().equals(node))
        .findFirst()
        .orElseThrow()
        .spans();
  }
}
