package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.proto.calls.AccountActivity;
import io.rialto.proto.calls.ActivityPage;
import io.rialto.proto.calls.ListActivityRequest;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import org.junit.jupiter.api.Test;

class ActivityTest {
  private final GroupFloor group = new GroupFloor(rules().setStartingCashCents(1_000_00));
  private final TradingFloor floor = group.floor;

  private void upgrade() {
    group.apply(Feature.ACCOUNT_ACTIVITY.firstFormat(), new SymbolSetting.SwitchToExchange());
  }

  private ActivityPage page(String after, int limit) {
    return group.queries.ask(
        ListActivityRequest.newBuilder().setAfter(after).setLimit(limit).build(),
        ActivityPage.parser());
  }

  private AccountActivity ann() {
    return page("", 1).getAccounts(0);
  }

  private long reset(String clientId) {
    return group.act(ResetAccountRequest.newBuilder().setClientId(clientId)).getEndedMillis();
  }

  @Test
  void anAccountFromBeforeTheUpgradeHasNoCountUntilItsNextReset() {
    reset("before");
    group.quote("KO", 10_00);
    group.place("buy", 1, "KO");
    assertThat(ann()).isEqualTo(AccountActivity.newBuilder().setUser("ann").setStocks(1).build());
    upgrade();
    group.place("buy", 1, "KO");
    assertThat(ann().hasTrades()).isFalse();
    assertThat(ann().getLastTradeMillis()).isEqualTo(floor.now());
    long resetMillis = reset("after");
    assertThat(ann())
        .isEqualTo(
            AccountActivity.newBuilder()
                .setUser("ann")
                .setTrades(0)
                .setResetMillis(resetMillis)
                .build());
  }

  @Test
  void everyKindOfFillIsATradeAndNothingElseIs() {
    upgrade();
    reset("first");
    group.quote("KO", 10_00);
    group.place("buy", 4, "KO");
    floor.sell("ann", "KO", 10_00);
    floor.run(CommandKind.COMMIT_SELL, "ann");
    group.limit("buy", 1, "KO", 9_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "KO", 9_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "KO", 9_00);
    assertThat(ann().getTrades()).isEqualTo(2);
    floor.restart();
    group.quote("KO", 9_00);
    long filledMillis = floor.now();
    floor.later(1_000);
    group.place("sell", 100, "KO");
    group.cancel(group.limit("buy", 1, "KO", 1_00));
    group.act(group.split("KO", 2, 1));
    assertThat(ann().getStocks()).isEqualTo(1);
    group.act(SettleSymbolRequest.newBuilder().setClientId("s").setSymbol("KO").setPriceCents(1));
    assertThat(ann().getTrades()).isEqualTo(4);
    assertThat(ann().getLastTradeMillis()).isEqualTo(filledMillis);
    assertThat(ann().getStocks()).isZero();
  }

  @Test
  void pagesEndWithTheLastAccountAndANewAccountHasACount() {
    upgrade();
    floor.add("bob", 1);
    assertThat(page("", 1).getNext()).isEqualTo("ann");
    assertThat(page("ann", 1))
        .isEqualTo(
            ActivityPage.newBuilder()
                .addAccounts(AccountActivity.newBuilder().setUser("bob").setTrades(0))
                .build());
  }
}
