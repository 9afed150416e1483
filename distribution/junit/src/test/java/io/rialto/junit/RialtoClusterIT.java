package io.rialto.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
@Tag("suite-clients")
class RialtoClusterIT {

  @RegisterExtension static final RialtoCluster CLUSTER = new RialtoCluster();

  @Test
  void itsLeaderMayDieAndComeBack() throws IOException, InterruptedException {
    assertThat(CLUSTER.client().add("alice", 1_000_00).kind()).isEqualTo(Kind.DONE);

    String killed = CLUSTER.killLeader();
    assertThat(CLUSTER.client().buy("alice", "ABC", 200_00).kind()).isEqualTo(Kind.DONE);
    CLUSTER.restart(killed);

    assertThat(CLUSTER.killLeader()).isNotEqualTo(killed);
    assertThat(CLUSTER.client().commitBuy("alice").kind()).isEqualTo(Kind.DONE);
  }

  @Test
  void itsEndpointsAreThoseOfItsNodes() {
    assertThat(CLUSTER.endpoints()).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void itHasTheCoursesSymbolsUnlessItIsToldOtherwise() {
    assertThat(CLUSTER.client().quote("alice", "AAPL").reply().getMessage()).contains("1 to 3");
  }

  @Nested
  class AClassInside {
    @Test
    void sharesIt() {
      assertThat(CLUSTER.client().add("bob", 1_00).kind()).isEqualTo(Kind.DONE);
      assertThat(CLUSTER.client().summary("bob", Consistency.STRICT).join().getSummary())
          .extracting("cashCents")
          .isEqualTo(1_00L);
    }
  }
}
