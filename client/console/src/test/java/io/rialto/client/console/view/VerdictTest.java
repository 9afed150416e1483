package io.rialto.client.console.view;

import static io.rialto.client.console.view.Nodes.following;
import static io.rialto.client.console.view.Nodes.leading;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.view.Verdict.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerdictTest {

  private static Verdict verdict(NodeView... nodes) {
    return verdict(Map.of(), nodes);
  }

  private static Verdict verdict(Map<String, Set<String>> over, NodeView... nodes) {
    return Verdict.of(new ClusterView(1_000, List.of(nodes)), over, id -> "start " + id);
  }

  @Test
  void aWholeClusterSaysHowManyMayFailAndHowFarItIs() {
    Verdict verdict =
        verdict(leading("n1", 1_204_511), following("n2", 1_204_511), following("n3", 1_204_511));
    assertThat(verdict.level()).isEqualTo(Level.GOOD);
    assertThat(verdict.text())
        .isEqualTo(
            "3 of 3 nodes are up. Failure tolerance: 1. Replicas agree at log index 1,204,511.");
    assertThat(verdict.help()).isEmpty();
  }

  @Test
  void aMissingNodeIsNamedWithTheCommandThatHelps() {
    Verdict verdict = verdict(leading("n1", 9), following("n2", 9).silent(), following("n3", 9));
    assertThat(verdict.level()).isEqualTo(Level.WARNING);
    assertThat(verdict.text()).isEqualTo("2 of 3 nodes are up. Failure tolerance: 0. Missing: n2.");
    assertThat(verdict.help()).isEqualTo("start n2");
  }

  @Test
  void withoutAMajorityTheNodeThatHasMostIsToBeStartedFirst() {
    Verdict verdict =
        verdict(leading("n1", 7).silent(), following("n2", 9).silent(), following("n3", 9));
    assertThat(verdict.level()).isEqualTo(Level.TROUBLE);
    assertThat(verdict.text()).isEqualTo("1 of 3 nodes are up. No quorum: it needs 2.");
    assertThat(verdict.help()).isEqualTo("Start n2 first: start n2");
  }

  @Test
  void nobodyIsAnsweredWhileThereIsNoLeader() {
    assertThat(verdict(following("n1", 5), following("n2", 5), following("n3", 5)).level())
        .isEqualTo(Level.TROUBLE);
  }

  @Test
  void aNodeThatDiffersFromTheOthersIsNamed() {
    NodeView differs = Nodes.answering("n3", 5, io.rialto.proto.cluster.Role.FOLLOWER, "other");
    assertThat(verdict(leading("n1", 5), following("n2", 5), differs).text())
        .isEqualTo("3 of 3 nodes are up. The state hash differs on n3.");
  }

  @Test
  void twoNodesThatDoNotHearEachOtherAreNamed() {
    NodeView deaf =
        NodeView.unheard("n1", "n1:7000")
            .answered(
                Nodes.status("n1", 5, io.rialto.proto.cluster.Role.LEADER, "hash")
                    .setUptimeMillis(60_000)
                    .addUnheardMembers("n3")
                    .build(),
                1_000,
                3);
    NodeView heard =
        NodeView.unheard("n3", "n3:7000")
            .answered(
                Nodes.status("n3", 5, io.rialto.proto.cluster.Role.FOLLOWER, "hash")
                    .setUptimeMillis(60_000)
                    .build(),
                1_000,
                3);
    assertThat(verdict(deaf, following("n2", 5), heard).text())
        .isEqualTo("3 of 3 nodes are up. Failure tolerance: 1. n1 and n3 cannot reach each other.");
  }

  @Test
  void anUnreachableRaftPortOfARunningVoterTakesThePlaceOfTheFailureTolerance() {
    var mistyped = following("n3", 5).latest().toBuilder();
    mistyped.addPeerLinksBuilder().setNodeId("n2").setRaftEndpoint("n2:9").setError("refused");
    NodeView third = following("n3", 5).answered(mistyped.build(), 1_000, 3);
    var settled = following("n2", 5).latest().toBuilder().setUptimeMillis(60_000);
    NodeView second = following("n2", 5).answered(settled.build(), 1_000, 3);
    String sentence = "n3 cannot reach the Raft port of n2 at n2:9.";

    assertThat(verdict(leading("n1", 5), second, third).text())
        .isEqualTo("3 of 3 nodes are up. " + sentence);
    assertThat(verdict(leading("n1", 5).silent(), second, third).help()).startsWith(sentence);
    assertThat(verdict(leading("n1", 5), second.silent(), third).text()).endsWith("Missing: n2.");
  }

  @Test
  void whatHasBeenTooMuchForAWhileIsSaidWithWhatHelps() {
    Verdict verdict =
        verdict(
            Map.of("laptop·1", Set.of("disk"), "n2", Set.of("disk")),
            leading("n1", 5),
            following("n2", 5));
    assertThat(verdict.text()).endsWith("n2 is low on disk space.");
    assertThat(verdict.help()).startsWith("Free disk space");
  }
}
