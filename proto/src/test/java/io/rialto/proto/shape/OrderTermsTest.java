package io.rialto.proto.shape;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderTermsTest {
  @ParameterizedTest
  @CsvSource({
    "COMMIT_BUY, '', 0, 7, 0, 0, ''",
    "CANCEL_SELL, '', 0, 7, 0, 0, ''",
    "BUY, ABC, 0, 0, 1099511627776, 0, ''",
    "SET_BUY_AMOUNT, ABC, 500, 0, 0, 100, ''",
    "SET_SELL_AMOUNT, ABC, 0, 0, 3, 100, ''",
    "CANCEL_SET_BUY, ABC, 0, 7, 0, 0, takes no order id",
    "COMMIT_BUY, '', 0, -1, 0, 0, 18446744073709551615",
    "BUY, ABC, 500, 0, 0, 100, takes no limit price",
    "BUY, ABC, 500, 0, 3, 0, either an amount or shares",
    "SELL, ABC, 0, 0, -3, 0, -3 shares",
    "SELL, ABC, 0, 0, 1099511627777, 0, 1099511627777 shares",
    "ADD, '', 0, 0, 3, 0, takes no shares",
    "SET_BUY_AMOUNT, ABC, 0, 0, 3, 0, only with a limit price",
    "SET_BUY_AMOUNT, ABC, 0, 0, 0, 100, amount",
    "SET_BUY_AMOUNT, ABC, 500, 0, 0, -100, limit price"
  })
  void eachKindTakesItsOwnTerms(
      CommandKind kind,
      String symbol,
      long cents,
      long order,
      long shares,
      long limit,
      String fault) {
    Command command =
        Command.newBuilder()
            .setKind(kind)
            .setUser("alice")
            .setSymbol(symbol)
            .setAmountCents(cents)
            .setOrder(order)
            .setShares(shares)
            .setLimitCents(limit)
            .build();

    String found = CommandShape.check(command).orElse("");

    assertThat(found).contains(fault);
    assertThat(found.isEmpty()).isEqualTo(fault.isEmpty());
  }
}
