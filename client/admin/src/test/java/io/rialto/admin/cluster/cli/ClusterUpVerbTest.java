package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterUpVerbTest {

  @Test
  void withAuthenticationTheNextStepIsALoginAlsoWithoutAPasswordFile() {
    assertThat(StartSummary.next(Optional.empty(), true, () -> "add"))
        .startsWith("./rialto login USER");
    assertThat(StartSummary.next(Optional.of(Path.of("first")), true, () -> "add"))
        .isEqualTo("./rialto login root --password-file first");
    assertThat(StartSummary.next(Optional.empty(), false, () -> "add")).startsWith("add, ");
  }

  @Test
  void theFirstTradeIsADepositAndAnOrder() {
    assertThat(StartSummary.firstTrade("ABC"))
        .isEqualTo("./rialto transfers deposit alice 5000, ./rialto orders place alice buy ABC 1");
  }
}
