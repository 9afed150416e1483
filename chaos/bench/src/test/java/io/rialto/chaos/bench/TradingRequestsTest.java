package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.bench.plan.LoadCommands;
import io.rialto.chaos.bench.plan.LoadExtras;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TradingRequestsTest {

  private static TradingRequests requests(LoadCommands commands, int symbols) {
    Duration second = Duration.ofSeconds(1);
    LoadExtras extras = new LoadExtras(commands, false, false, 0, 0, 0, List.of(), 0, 0);
    return new TradingRequests(
        new LoadPlan(
            3, 256, 3, symbols, 1, 1, 0, second, second, Optional.empty(), 1, false, extras),
        0);
  }

  private static <T> List<T> many(Supplier<T> next) {
    return Stream.generate(next).limit(20_000).toList();
  }

  @Test
  void aSecondLoadWithTheSameSeedRepeatsSymbolsButNoClientId() {
    List<PlaceOrderRequest> first = many(requests(LoadCommands.ORDERS, 20)::order);
    List<PlaceOrderRequest> second = many(requests(LoadCommands.ORDERS, 20)::order);

    assertThat(second.stream().map(PlaceOrderRequest::getSymbol).toList())
        .isEqualTo(first.stream().map(PlaceOrderRequest::getSymbol).toList());
    Stream<PlaceOrderRequest> both = Stream.concat(first.stream(), second.stream());
    assertThat(both.map(PlaceOrderRequest::getClientId).distinct().count()).isEqualTo(40_000);
  }

  @Test
  void clientIdsAreVersion4Uuids() {
    assertThat(many(() -> UUID.fromString(TradingRequests.deposit().getClientId())))
        .allMatch(id -> id.version() == 4 && id.variant() == 2);
  }

  @Test
  void ordersReachEverySymbolAndAccountAndNoOther() {
    TradingRequests requests = requests(LoadCommands.ORDERS, 700);

    assertThat(many(requests::order).stream().map(PlaceOrderRequest::getSymbol).distinct())
        .hasSize(700)
        .allMatch(symbol -> symbol.matches("[A-Z]{3}"));
    assertThat(many(requests::user).stream().distinct())
        .containsExactlyInAnyOrder("account-0", "account-1", "account-2");
  }

  @Test
  void aSessionsCommandCarriesTheChosenRequest() throws IOException {
    Command order = requests(LoadCommands.ORDERS, 20).command();
    Command transfer = requests(LoadCommands.TRANSFERS, 0).command();

    assertThat(PlaceOrderRequest.parseFrom(order.getCall().getBody()))
        .returns("buy", PlaceOrderRequest::getSide)
        .returns("market", PlaceOrderRequest::getType)
        .returns(1L, PlaceOrderRequest::getShares);
    assertThat(MakeTransferRequest.parseFrom(transfer.getCall().getBody()))
        .returns("deposit", MakeTransferRequest::getType)
        .returns(1L, MakeTransferRequest::getAmountCents);
  }
}
