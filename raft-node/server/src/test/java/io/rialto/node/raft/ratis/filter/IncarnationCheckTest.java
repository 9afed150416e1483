package io.rialto.node.raft.ratis.filter;

import static io.rialto.node.raft.ratis.filter.StampedRequests.PAIR;
import static io.rialto.node.raft.ratis.filter.StampedRequests.node;
import static io.rialto.node.raft.ratis.filter.StampedRequests.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.ratis.PatchContext;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender with incarnation 0 adds nothing to its requests, just as 0.3.0. */
@Tag("P1")
class IncarnationCheckTest {
  private static final Message VOTE = RequestVoteRequestProto.getDefaultInstance();
  private static final Message APPEND = AppendEntriesRequestProto.getDefaultInstance();

  private static IncarnationCheck founder(List<Member> members) {
    Membership membership = new Membership("rialto", "n1", members);
    membership.cluster().beginFounding();
    return new IncarnationCheck(membership);
  }

  @ParameterizedTest
  @CsvSource({"7, 7, false", "7, 8, true", "7, 0, false", "0, 7, false", "0, 0, false"})
  void aMembersRequestIsRefusedOnlyIfBothKnowThatTheyDiffer(long own, long other, boolean isRefused)
      throws IOException {
    for (Message kind :
        List.of(
            VOTE,
            APPEND,
            InstallSnapshotRequestProto.getDefaultInstance(),
            StartLeaderElectionRequestProto.getDefaultInstance())) {
      assertThat(node(own).refusal(sent(kind, "n2", other)).isPresent()).isEqualTo(isRefused);
    }
  }

  @Test
  void aFounderElectsNoOutsiderButFollowsALeaderThatHasJoinedMeanwhile() throws IOException {
    assertThat(founder(PAIR).refusal(sent(VOTE, "n4", 7))).isPresent();
    assertThat(founder(PAIR).refusal(sent(VOTE, "n4", 0))).isPresent();
    assertThat(founder(PAIR).refusal(sent(VOTE, "n2", 7))).isEmpty();
    assertThat(founder(PAIR).refusal(sent(VOTE, PatchContext.PROBE.toString(), 7))).isEmpty();
    assertThat(founder(PAIR).refusal(sent(APPEND, "n4", 7))).isEmpty();
  }

  @Test
  void aCandidateWithoutAnIncarnationMustHaveBeenHeardOf() throws IOException {
    Membership membership = new Membership("rialto", "n1", PAIR);
    membership.cluster().applied(1, 7);
    IncarnationCheck check = new IncarnationCheck(membership);

    assertThat(check.refusal(sent(VOTE, "n4", 0)).orElseThrow().getDescription())
        .startsWith("n4 is not among the members that n1 knows")
        .isEqualTo(membership.cluster().strangers().orElseThrow());
    assertThat(check.refusal(sent(VOTE, "n4", 7))).isEmpty();
    assertThat(check.refusal(sent(APPEND, "n4", 0))).isEmpty();
    membership.setListeners(Member.parseAll("n4=h:5/h:6"));
    assertThat(check.refusal(sent(VOTE, "n4", 0))).isEmpty();
  }

  @Test
  void theOnlyFounderFollowsNobody() throws IOException {
    assertThat(founder(PAIR.subList(0, 1)).refusal(sent(APPEND, "n2", 7))).isPresent();
  }
}
