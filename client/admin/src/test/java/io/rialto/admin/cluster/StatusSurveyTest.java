package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.admin.cluster.NodeStatuses.Round;
import io.rialto.client.sdk.ConnectionFailure;
import io.rialto.client.sdk.ConnectionFailure.Kind;
import io.rialto.proto.cluster.ClusterCensus;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.PeerLink;
import io.rialto.proto.cluster.Role;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A survey that asks for more rounds than its script has fails the test. */
class StatusSurveyTest {
  private static final ConnectionFailure LATE = new ConnectionFailure(Kind.TIMEOUT, "late");
  private static final NodeStatus NODE =
      NodeStatus.newBuilder()
          .setRole(Role.FOLLOWER)
          .setAppliedLogIndex(7)
          .setHashAt(ByteString.copyFromUtf8("hash"))
          .build();
  private static final Round NOBODY = new Round(Map.of(), Map.of("n1", LATE, "n2", LATE));
  private static final Round FIRST =
      new Round(Map.of("n1", NODE), Map.of("n2", new ConnectionFailure(Kind.CLOSED, "closed")));
  private static final Round SECOND = new Round(Map.of("n2", NODE), Map.of("n1", LATE));

  private boolean mayAnswer = true;
  private Duration patience = Duration.ofMinutes(5);

  private StatusSurvey survey(Round... script) {
    Iterator<Round> rounds = List.of(script).iterator();
    return new StatusSurvey((index, isAsked) -> rounds.next(), id -> mayAnswer, patience);
  }

  private static Round linked(boolean reached, String error, long ageMillis) {
    PeerLink.Builder link =
        PeerLink.newBuilder()
            .setNodeId("n2")
            .setReached(reached)
            .setError(error)
            .setErrorAgeMillis(ageMillis);
    return new Round(
        Map.of("n1", NODE.toBuilder().addPeerLinks(link).build(), "n2", NODE), Map.of());
  }

  @Test
  void aFrozenNodeIsGivenUpOnceTheOthersHaveAnsweredTwiceInARow() throws Exception {
    assertThat(survey(SECOND, SECOND).statuses()).isEqualTo(SECOND);
    assertThat(survey(SECOND, NOBODY, SECOND, FIRST).statuses().failures()).isEmpty();
  }

  @Test
  void aNodeIsAskedAtTheAddressThatWorked() {
    NodeStatus node =
        NODE.toBuilder()
            .setNodeId("n1")
            .addMembers(Member.newBuilder().setNodeId("n1").setEndpoint("inner:1"))
            .build();
    List<String> given = List.of("outer:1");
    ClusterCensus forwarded = new ClusterCensus(Map.of("outer:1", node), given);
    ClusterCensus both = new ClusterCensus(Map.of("outer:1", node, "inner:1", node), given);
    PeerFindings findings = new PeerFindings(List.of(node));

    assertThat(NodeStatuses.clusterAsReached(forwarded, null).endpoints()).isEqualTo(given);
    assertThat(NodeStatuses.clusterAsReached(both, null).endpoints()).containsExactly("inner:1");
    assertThat(findings.unadvertised("n1", "outer:1")).isPresent();
    assertThat(findings.unadvertised("n1", "inner:1")).isEmpty();
  }

  @Test
  void overloadedNodesAreAskedUntilEachHasAnsweredOnce() throws Exception {
    StatusSurvey survey = survey(NOBODY, FIRST, SECOND, NOBODY, SECOND, FIRST);

    assertThat(survey.statuses()).isEqualTo(new Round(Map.of("n1", NODE, "n2", NODE), Map.of()));
    assertThat(survey.hashes())
        .isEqualTo(new HashComparison(7, Map.of("n1", NODE.getHashAt(), "n2", NODE.getHashAt())));
  }

  @Test
  void nobodyWaitsForAKnownCauseOrANodeThatCannotAnswer() throws Exception {
    Round expired =
        new Round(
            Map.of("n1", linked(false, "", 0).answers().get("n1")),
            Map.of("n2", new ConnectionFailure(Kind.CERTIFICATE_EXPIRED, "expired")));
    assertThat(survey(expired).statuses()).isEqualTo(expired);

    mayAnswer = false;
    assertThat(survey(FIRST).statuses()).isEqualTo(FIRST);
  }

  @Test
  void aHashThatDoesNotArriveInTimeIsNoAgreement() throws Exception {
    patience = Duration.ZERO;
    StatusSurvey survey = survey(linked(true, "", 0), FIRST);
    survey.statuses();

    assertThat(survey.hashes().agrees()).isFalse();
    assertThat(survey(NOBODY).statuses()).isEqualTo(NOBODY);
  }

  @Test
  void aFailureCountsOnlyIfItIsNewerThanThePeersFirstAnswer() throws Exception {
    Round old = linked(false, "refused", 600_000);
    Round undecided = linked(false, "", 0);
    Round back = linked(true, "", 0);
    Round confirmed = linked(false, "refused", 0);

    assertThat(survey(old, old, undecided, back).statuses()).isEqualTo(back);
    assertThat(survey(undecided, old, confirmed).statuses()).isEqualTo(confirmed);
  }
}
