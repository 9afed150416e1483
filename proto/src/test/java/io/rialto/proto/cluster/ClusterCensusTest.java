package io.rialto.proto.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoints a1 and b1 are those of two nodes with the id n1. */
class ClusterCensusTest {
  private static final String[] THREE = {"a1", "a2", "a3"};

  private final Map<String, NodeStatus> answers = new LinkedHashMap<>();

  private void node(String at, long incarnation, String leader, long term, String... members) {
    String id = "n" + at.charAt(1);
    NodeStatus.Builder status =
        NodeStatus.newBuilder()
            .setClusterId("rialto")
            .setClusterLife(incarnation)
            .setNodeId(id)
            .setLeaderId(leader)
            .setTerm(term)
            .setReady(!leader.isEmpty())
            .setRole(id.equals(leader) ? Role.LEADER : Role.FOLLOWER);
    for (String member : members) {
      status.addMembersBuilder().setNodeId("n" + member.charAt(1)).setEndpoint(member);
    }
    answers.put(at, status.build());
  }

  private void n2LeadsN3() {
    node("a2", 7, "n2", 3, THREE);
    node("a3", 7, "n2", 3, THREE);
  }

  private ClusterCensus given(String... endpoints) {
    return new ClusterCensus(answers, List.of(endpoints));
  }

  private List<String> foreign(ClusterCensus census) {
    return answers.keySet().stream().filter(at -> census.isForeign(answers.get(at))).toList();
  }

  @Test
  void aStrangerAtAMembersAddressIsLeftOutEvenIfItLeadsInAHigherTerm() {
    node("a1", 8, "n1", 9, "a1");
    n2LeadsN3();

    assertThat(given(THREE).groups())
        .map(Object::toString)
        .containsExactly(
            "cluster rialto, incarnation 7, led by n2: n2 at a2, n3 at a3",
            "cluster rialto, incarnation 8, led by n1: n1 at a1");
    assertThat(given(THREE).ambiguity()).isEmpty();

    answers.put("alias", answers.get("a1"));
    assertThat(given("alias", "a2").ambiguity()).isEmpty();
    assertThat(foreign(given("alias", "a2"))).containsExactly("a1", "alias");
  }

  @Test
  void aLeftoverNodeDoesNotLeadToTheClusterAtItsFormerMembersAddresses() {
    node("a4", 8, "", 9, "a2", "a3", "a4");
    n2LeadsN3();

    assertThat(foreign(given("a4"))).containsExactly("a2", "a3");
    assertThat(given("a4", "a2").ambiguity()).isPresent();
  }

  @Test
  void aStrangerThatServesDoesNotStandInForAClusterWithoutALeader() {
    node("a1", 8, "n1", 9, "a1");
    node("a2", 7, "", 3, THREE);

    assertThat(given(THREE).ambiguity().orElseThrow()).contains("n1 at a1", "n2 at a2");
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  void twoLeadersWithTheirOwnQuorumsAreTwoClusters(long term) {
    node("a1", 7, "n1", term, "a1");
    n2LeadsN3();

    assertThat(foreign(given(THREE))).containsExactly("a1");
  }

  @Test
  void aCloneAtOtherAddressesIsAnotherCluster() {
    n2LeadsN3();
    node("b2", 7, "n2", 3, "b1", "b2", "b3");
    node("b3", 7, "n2", 3, "b1", "b2", "b3");

    assertThat(foreign(given("a2", "b3"))).containsExactly("b2", "b3");
    assertThat(given("a2", "b3").ambiguity()).isPresent();
  }

  @Test
  void deposedRemovedAndEmptyNodesBelongToTheCluster() {
    node("a1", 7, "n1", 2, "a1", "a2", "a3", "a4");
    node("a4", 7, "n1", 2, "a1", "a2", "a3", "a4");
    node("a5", 0, "", 0, "a5");
    n2LeadsN3();

    assertThat(given("a1", "a4", "a5").groups())
        .singleElement()
        .matches(group -> group.head().getNodeId().equals("n2"));
  }

  @Test
  void whoeverHasAFormerMembersAddressDoesNotCount() {
    node("a1", 7, "", 2, "a1", "a2", "a4");
    node("a4", 8, "n4", 5, "a4");
    n2LeadsN3();

    assertThat(given("a1").groups()).hasSize(1);
  }
}
