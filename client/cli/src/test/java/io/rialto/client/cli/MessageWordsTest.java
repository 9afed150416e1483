package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.StandingOrder;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageWordsTest {

  @Test
  void whatIsTypedIsShownAgainAndNoughtsInFrontMeanNothing() {
    Random random = new Random(31);
    for (int round = 0; round < 1_000; round++) {
      long shares = random.nextLong() >>> random.nextInt(1, 64);
      String money = Money.format(random.nextLong(1, 1_000_000_000));
      StandingOrder.Builder order = StandingOrder.newBuilder();
      set(order, "symbol", "é: " + round);
      set(order, "amount_cents", money);
      set(order, "shares", "0".repeat(random.nextInt(3)) + shares);

      assertThat(MessageWords.lines(order.build()))
          .containsExactly(
              "symbol \"é: %d\", amount %s, shares %d".formatted(round, money, shares));
    }
  }

  @Test
  void controlCharactersAreShownAsEscapes() {
    StandingOrder order = StandingOrder.newBuilder().setSymbol("\033[31m\n\233").build();

    assertThat(MessageWords.lines(order).get(0)).startsWith("symbol \"\\u001b[31m\\n\\u009b\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "many", "1.5", "1,000", "99999999999999999999"})
  void whatIsNoNumberIsRefusedByName(String typed) {
    assertThatThrownBy(() -> set(StandingOrder.newBuilder(), "shares", typed))
        .hasMessage("shares '" + typed + "' is not of type int64");
  }

  private static void set(Message.Builder message, String field, String typed) {
    MessageWords.set(message, message.getDescriptorForType().findFieldByName(field), typed);
  }
}
