package io.rialto.node.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.cluster.join.MemberProtos;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.proto.cluster.NodeStatus;
import org.junit.jupiter.api.Test;

class AddressWarningsTest {
  private static final String MEMBERS = "n1=a:1/a:2,n2=b:1/b:2,n3=c:1/c:2";

  private final AddressWarnings warnings =
      new AddressWarnings(new Membership("c", "n2", Member.parseAll(MEMBERS)));

  private static NodeStatus n1With(String members) {
    return NodeStatus.newBuilder()
        .setNodeId("n1")
        .addAllMembers(Member.parseAll(members).stream().map(MemberProtos::of).toList())
        .build();
  }

  @Test
  void aDifferenceIsLoggedOnceWithBothAddresses() {
    NodeStatus mistyped = n1With(MEMBERS.replace("c:1", "c:9"));

    assertThat(warnings.newIn(n1With(MEMBERS))).isEmpty();
    assertThat(warnings.newIn(mistyped))
        .singleElement()
        .asString()
        .contains("n1 has n3 at c:9/c:2, but this node has it at c:1/c:2");
    assertThat(warnings.newIn(mistyped)).isEmpty();
  }

  @Test
  void aSecondNodeWithAMembersIdIsToldWhereTheFirstIs() {
    assertThat(warnings.newIn(n1With(MEMBERS.replace("b:", "d:"))))
        .singleElement()
        .asString()
        .contains("n1 has n2 at d:1/d:2", "b:1/b:2", "stop this node if another n2 runs there");
  }
}
