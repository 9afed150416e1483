package io.rialto.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.LogTail;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebuildRuleTest {
  /** Each node is written as ID[:leader|:lagging|:CAUSE]...; n1 asks. */
  private static RebuildRule rule(int voters, String others) {
    return new RebuildRule(
        "n1",
        Stream.of(others.split(" "))
            .map(
                text -> {
                  List<String> words = List.of(text.split(":"));
                  NodeStatus.Builder status =
                      NodeStatus.newBuilder()
                          .setNodeId(words.get(0))
                          .setReady(!words.contains("lagging"))
                          .setRole(words.contains("leader") ? Role.LEADER : Role.FOLLOWER);
                  words.forEach(word -> status.addProblemsBuilder().setCause(word));
                  IntStream.rangeClosed(1, voters)
                      .forEach(number -> status.addMembersBuilder().setNodeId("n" + number));
                  return status.build();
                })
            .toList());
  }

  @ParameterizedTest
  @CsvSource({"3, n2:leader n3", "3, n2:leader n3:slow-disk", "5, n2:damaged n3:leader n4 n5"})
  void anUndamagedQuorumWithTheLeaderAllowsARebuild(int voters, String others) {
    assertThat(rule(voters, others).objection()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "3, n2 n3, no other node leads",
    "3, n2:leader, finds only n2",
    "2, n2:leader, needs 2 other voters",
    "3, n2:leader n3:lagging, finds only n2",
    "3, n2:leader n3:damaged, finds only n2",
    "3, n2:leader n3:rebuilding, finds only n2",
    "3, n2:leader n3:disputed, the state hashes are disputed",
    "3, n2:leader n9, finds only n2",
    "4, n2:leader n3, needs 3 other voters",
    "5, n2:leader:damaged n3 n4 n5, the leader n2 is not verified",
    "0, n2:leader n3, does not list this node"
  })
  void anythingLessForbidsIt(int voters, String others, String reason) {
    assertThat(rule(voters, others).objection().orElseThrow()).contains(reason);
  }

  @Test
  void aRebuildInProgressComesFirstEvenIfAQuorumIsLeft() {
    assertThat(rule(5, "n2:rebuilding n3:leader n4 n5").otherRepair()).contains("n2");
  }

  @Test
  void theRebuildOfARemovedNodeIsNotWaitedForButThatOfAJoiningVoterIs() {
    assertThat(whileN4Rebuilds(LogTail.newBuilder()).otherRepair()).isEmpty();
    assertThat(whileN4Rebuilds(LogTail.newBuilder().addVoters("n4")).otherRepair()).contains("n4");
  }

  @Test
  void aNodeCountsAsRemovedOnlyIfTheLeadersLogShowsIt() {
    assertThat(rule(3, "n2:leader n3 n4:rebuilding").otherRepair()).contains("n4");
    assertThat(whileN4Rebuilds(LogTail.newBuilder().addOldVoters("n4")).otherRepair())
        .contains("n4");
  }

  private static RebuildRule whileN4Rebuilds(LogTail.Builder leadersTail) {
    List<NodeStatus> others = rule(3, "n2:leader n3 n4:rebuilding").others();
    NodeStatus leader = others.get(0).toBuilder().setLogTail(leadersTail).build();
    return new RebuildRule("n1", List.of(leader, others.get(2)));
  }
}
