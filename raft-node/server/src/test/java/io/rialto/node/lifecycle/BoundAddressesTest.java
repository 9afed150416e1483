package io.rialto.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import org.junit.jupiter.api.Test;

/** What a node says of the addresses that it binds. */
class BoundAddressesTest {
  private static Membership among(String second) {
    return new Membership("test", "n1", Member.parseAll("n1=localhost:1/localhost:2,n2=" + second));
  }

  @Test
  void aNameIsShownAsTheAddressThatIsBound() {
    assertThat(BoundAddresses.describe(among("127.0.0.2:1/127.0.0.2:2").listening()))
        .isEqualTo("listening on 127.0.0.1:1 for Raft, and on 127.0.0.1:2 for clients");
  }

  @Test
  void loopbackIsWarnedOfOnlyBesideAMemberOnAnotherHost() {
    Membership remote = among("192.0.2.2:1/192.0.2.2:2");

    assertThat(BoundAddresses.loopbackWarning(among("127.0.0.2:1/127.0.0.2:2"))).isEmpty();
    assertThat(BoundAddresses.loopbackWarning(remote).orElseThrow())
        .contains("127.0.0.1:1", "n2", "--listen");
    remote.listenAt(Member.parseAll("n1=0.0.0.0:1/0.0.0.0:2").get(0));
    assertThat(BoundAddresses.loopbackWarning(remote)).isEmpty();
  }
}
