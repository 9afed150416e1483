package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TraderTest {

  @Test
  void eachCommandHasAMethodThatGivesItTheShapeThatTheRulesWant() {
    List<Command> sent = new ArrayList<>();
    Trader trader =
        command -> {
          sent.add(command);
          return null;
        };

    trader.add("alice", 1_000_00);
    trader.quote("alice", "ABC");
    trader.buy("alice", "ABC", 200_00);
    trader.commitBuy("alice");
    trader.cancelBuy("alice");
    trader.sell("alice", "ABC", 100_00);
    trader.commitSell("alice");
    trader.cancelSell("alice");
    trader.setBuyAmount("alice", "ABC", 50_00);
    trader.setBuyTrigger("alice", "ABC", 10_00);
    trader.cancelSetBuy("alice", "ABC");
    trader.setSellAmount("alice", "ABC", 50_00);
    trader.setSellTrigger("alice", "ABC", 90_00);
    trader.cancelSetSell("alice", "ABC");
    trader.dumpLog("alice", "log.xml");
    trader.dumpLog("log.xml");
    trader.commitBuy("alice", 7);
    trader.cancelBuy("alice", 7);
    trader.commitSell("alice", 7);
    trader.cancelSell("alice", 7);
    trader.buyShares("alice", "ABC", 3);
    trader.sellShares("alice", "ABC", 3);
    trader.buyLimit("alice", "ABC", 50_00, 10_00);
    trader.sellLimit("alice", "ABC", 50_00, 10_00);
    trader.buySharesLimit("alice", "ABC", 3, 10_00);
    trader.sellSharesLimit("alice", "ABC", 3, 10_00);
    trader.displaySummary("alice");

    assertThat(sent).allSatisfy(command -> assertThat(CommandShape.check(command)).isEmpty());
    assertThat(sent)
        .extracting(Command::getKind)
        .containsOnly(
            Arrays.stream(CommandKind.values())
                .filter(
                    kind ->
                        kind != CommandKind.UNRECOGNIZED
                            && kind != CommandKind.COMMAND_KIND_UNSPECIFIED)
                .toArray(CommandKind[]::new));
  }
}
