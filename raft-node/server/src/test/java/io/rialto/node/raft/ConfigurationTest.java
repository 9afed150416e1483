package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationTest {

  private static List<Member> members(String text) {
    return Member.parseAll(text);
  }

  private static void read(String logged, Membership membership) {
    Configuration.read(
        members(logged).stream().map(Configuration::peer).toList(), List.of(), membership);
  }

  /** The log goes on naming the addresses that they had before. */
  @Test
  void aClusterThatWasStartedAtOtherAddressesIsFoundThere() {
    Membership membership = new Membership("c1", "n1", members("n1=b:1/b:2,n2=b:3/b:4"));

    read("n1=a:1/a:2,n2=a:3/a:4", membership);

    assertThat(membership.members()).isEqualTo(members("n1=b:1/b:2,n2=b:3/b:4"));
  }

  @Test
  void aRenumberedMemberKeepsItsAddressThroughAReplayOfItsJoin() {
    Membership membership = new Membership("c1", "n1", members("n1=b:1/b:2,n2=b:3/b:4"));

    read("n1=a:1/a:2", membership);
    read("n1=a:1/a:2,n2=a:3/a:4", membership);

    assertThat(membership.members()).isEqualTo(members("n1=b:1/b:2,n2=b:3/b:4"));
  }

  @Test
  void whoJoinedLaterIsWhereTheLogSays() {
    Membership membership = new Membership("c1", "n1", members("n1=a:1/a:2,n2=a:3/a:4"));

    read("n1=a:1/a:2,n3=c:1/c:2", membership);

    assertThat(membership.members()).isEqualTo(members("n1=a:1/a:2,n3=c:1/c:2"));
  }
}
