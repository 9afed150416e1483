package io.rialto.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.Floor;
import io.rialto.node.lifecycle.StartKind.MembershipStep;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartKindTest {
  private static final List<Member> MEMBERS = Member.parseAll("n1=127.0.0.1:7101/127.0.0.1:7001");
  private static final Member OTHER = Member.parseAll("n2=127.0.0.1:7102/127.0.0.1:7002").get(0);
  private static final Map<String, Membership> ROLES =
      Map.of(
          "member", new Membership("c", "n1", MEMBERS),
          "newcomer", Membership.ofNewcomer("c", OTHER, MEMBERS),
          "replica", Membership.ofReadReplica("c", OTHER, MEMBERS));

  @ParameterizedTest
  @CsvSource({
    "member, true, New, HALT_IF_REMOVED",
    "member, false, Existing, HALT_IF_REMOVED",
    "newcomer, true, Joining, JOIN_AS_VOTER",
    "newcomer, false, Joining, JOIN_AS_VOTER",
    "replica, true, ReadReplica, JOIN_AS_READ_REPLICA",
    "replica, false, ReadReplica, JOIN_AS_READ_REPLICA"
  })
  void everyEmptyNodeWaitsForTheOthersUnlessARebuildGaveItAFloor(
      String role, boolean isEmpty, String name, MembershipStep step) {
    StartKind usual = StartKind.of(ROLES.get(role), isEmpty, Optional.empty());
    assertThat(usual.getClass().getSimpleName()).isEqualTo(name);
    assertThat(usual.isEmpty()).isEqualTo(isEmpty);
    assertThat(usual.waitsForOthers()).isEqualTo(isEmpty);
    assertThat(usual.membershipStep()).isEqualTo(step);

    Floor floor = Floor.at(3, 70);
    StartKind rebuilding = StartKind.of(ROLES.get(role), isEmpty, Optional.of(floor));
    assertThat(rebuilding).isEqualTo(new StartKind.Rebuilding(isEmpty, step, floor));
    assertThat(rebuilding.waitsForOthers()).isFalse();
  }
}
