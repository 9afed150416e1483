package io.rialto.proto.shape;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SymbolRulesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "AAPL",
        "brk.b",
        "BRK-B",
        "7203.T",
        "^DJI",
        "COX&KINGS.NS",
        "BINANCE:BTCUSDT",
        "BTC/USD"
      })
  void aTickerIsValidOnlyForWhoAsksWithTheExchangeRules(String symbol) {
    Command quote =
        Command.newBuilder().setKind(CommandKind.QUOTE).setUser("joe").setSymbol(symbol).build();
    assertThat(CommandShape.check(quote, SymbolRules.EXCHANGE)).isEmpty();
    assertThat(CommandShape.check(quote))
        .contains("symbol \"" + symbol + "\" is not 1 to 3 ASCII letters");
  }

  @Test
  void bothRulesAgreeWithTheirPatterns() {
    Random random = new Random(1);
    String characters = "AAZZaazz0099.-:/^&".repeat(3) + ", _%\0\u0131\u00df\uff21@[`{";
    for (int i = 0; i < 20_000; i++) {
      StringBuilder made = new StringBuilder();
      random
          .ints(random.nextInt(i % 2 == 0 ? 5 : 23), 0, characters.length())
          .forEach(place -> made.append(characters.charAt(place)));
      String symbol = made.toString();
      assertThat(SymbolRules.COURSE.accepts(symbol))
          .as(symbol)
          .isEqualTo(symbol.matches("[A-Za-z]{1,3}"));
      assertThat(SymbolRules.EXCHANGE.accepts(symbol))
          .as(symbol)
          .isEqualTo(symbol.matches("[A-Za-z0-9^][A-Za-z0-9.:/^&-]{0,19}"));
    }
  }
}
