package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.operation;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Role;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deposits, the minimum price, value and ranking. */
class GroupRulesTest {
  private final GroupFloor group = new GroupFloor(rules());
  private final TradingFloor floor = group.floor;

  private static MakeTransferRequest.Builder transfer(String type, long cents) {
    return MakeTransferRequest.newBuilder().setClientId(type).setType(type).setAmountCents(cents);
  }

  @Test
  void aRequestSetsExactlyTheRuleOfTheSameName() {
    assertThat(SetRulesRequest.getDescriptor().getFields())
        .allSatisfy(
            field ->
                assertThat(Rules.getDescriptor().findFieldByNumber(field.getNumber()).getName())
                    .isEqualTo(field.getName()));
    group.call("root", rules().setMinimumPriceCents(5).setHaltOnMovePercent(7));
    group.call("root", rules().setMinimumPriceCents(0));
    assertThat(Settings.in(floor.state))
        .isEqualTo(Settings.DEFAULTS.toBuilder().setHaltOnMovePercent(7).build());
  }

  @Test
  void aTraderMovesNoMoneyByAnyCommand() {
    group.call("root", rules().setDeposits("administrators"));
    assertThat(reason(floor.runAs("ann", new Command(CommandKind.ADD, "ann", "", 1, "", 0))))
        .isEqualTo("PERMISSION_DENIED");
    for (Message.Builder request :
        List.<Message.Builder>of(
            transfer("deposit", 1),
            transfer("withdrawal", 1),
            ResetAccountRequest.newBuilder().setClientId("r"),
            rules().setDeposits("anyone"))) {
      assertThat(reason(floor.apply(operation("ann", "ann", request)).reply()))
          .isEqualTo("PERMISSION_DENIED");
    }
    group.call("ann", transfer("deposit", 1));
    assertThat(floor.cash("ann")).isEqualTo(10_000_01);
  }

  @Test
  void startingCashComesOnce() {
    group.call("root", rules().setStartingCashCents(500));
    floor.apply(new Operation.PutUser("bob", true, Role.TRADER, null, null));
    floor.apply(new Operation.PutUser("bob", false, Role.VIEWER, null, null));
    floor.apply(new Operation.PutUser("bob", false, Role.TRADER, null, null));
    floor.add("bob", 1);
    floor.add("cy", 2);
    floor.apply(new Operation.PutUser("cy", true, Role.TRADER, null, null));
    assertThat(List.of(floor.cash("bob"), floor.cash("cy"))).containsExactly(501L, 502L);
  }

  @Test
  void nothingIsBoughtBelowTheMinimumPrice() {
    group.quote("ABC", 1);
    floor.buy("ann", "ABC", 100);
    group.call("root", rules().setMinimumPriceCents(5_00));
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "ABC", 100_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "ABC", 6_00);
    Order resting = group.limit("buy", 1, "DEF", 6_00);
    group.quote("DEF", 4_99);
    group.quote("ABC", 2);
    assertThat(
            List.of(
                reason(floor.run(CommandKind.COMMIT_BUY, "ann")),
                reason(floor.buy("ann", "ABC", 100)),
                group.place("buy", 1, "ABC").getReason(),
                group.limit("buy", 1, "ABC", 6_00).getReason(),
                group.now(resting).getReason()))
        .containsOnly("PRICE_BELOW_MINIMUM");
    assertThat(floor.summary("ann").holdings()).isEmpty();
  }

  @Test
  void aPortfolioTellsRealizedFromUnrealizedProfit() {
    group.quote("ABC", 100_00);
    group.place("buy", 30, "ABC");
    group.quote("ABC", 110_00);
    group.place("sell", 10, "ABC");
    group.limit("sell", 5, "ABC", 500_00);
    group.limit("buy", 5, "ABC", 1_00);
    group.call("ann", transfer("withdrawal", 4_000_00));
    group.quote("ABC", 90_00);
    assertThat(group.portfolio("ann").toBuilder().clearPositions().build())
        .isEqualTo(
            Portfolio.newBuilder()
                .setUser("ann")
                .setCashCents(4_100_00)
                .setAvailableCents(4_095_00)
                .setValueCents(5_900_00)
                .setPriceTimeMillis(floor.now())
                .setGrossDepositsCents(10_000_00)
                .setNetDepositsCents(6_000_00)
                .setRealizedCents(100_00)
                .setUnrealizedCents(-200_00)
                .setProfitCents(-100_00)
                .setReturnPpm(-10_000)
                .setPriceSource("feed")
                .build());
  }

  @Test
  void equalReturnsShareARankAndUnknownOnesComeLast() {
    TradingFloor old = new TradingFloor();
    old.own("aaron", "ABC", 1, 10_00);
    GroupFloor upgraded = new GroupFloor(old, rules());
    old.add("aaron", 1);
    old.add("prove-1", 1);
    old.own("bob", "ABC", 7, 10_00);
    old.own("cy", "ABC", 1, 10_00);
    old.own("dee", "ABC", 1, 12_00);
    upgraded.quote("ABC", 11_00);

    List<String> ranks = new ArrayList<>();
    GetRankingRequest.Builder request = GetRankingRequest.newBuilder().setLimit(1);
    do {
      RankingPage page = upgraded.queries.ask(request.build(), RankingPage.parser());
      ranks.add(page.getAccounts(0).getRank() + page.getAccounts(0).getPortfolio().getUser());
      request.setAfter(page.getNext());
    } while (!request.getAfter().isEmpty());

    assertThat(ranks).containsExactly("1bob", "1cy", "3ann", "4dee", "0aaron");
    Portfolio aaron = upgraded.portfolio("aaron");
    assertThat(aaron.getValueCents()).isEqualTo(11_01);
    assertThat(
            List.of(
                aaron.hasNetDepositsCents(), aaron.hasRealizedCents(), aaron.hasUnrealizedCents()))
        .containsOnly(false);
    assertThat(upgraded.queries.ask(request.setAfter("1-2-1").build()).reason())
        .isEqualTo("RANKING_EXPIRED");
  }

  @Test
  void aRankingOfManyAccountsValuesEachAsItsPortfolioDoes() {
    for (int user = 0; user < 600; user++) {
      floor.own("u" + user, "S" + user % 7, 1 + user, 10_00 + user);
    }
    assertThat(new Ranking(floor.state).page(0, 1_000, true).getAccountsList())
        .hasSize(601)
        .extracting(RankedAccount::getPortfolio)
        .allSatisfy(
            ranked ->
                assertThat(ranked.getValueCents())
                    .isEqualTo(group.portfolio(ranked.getUser()).getValueCents()));
  }
}
