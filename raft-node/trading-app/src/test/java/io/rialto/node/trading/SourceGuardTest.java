package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceGuardTest {
  @ParameterizedTest
  @CsvSource({
    "'',                 api:finnhub,        false",
    "api:finnhub,        api:twelvedata,     false",
    "legacyKey,          contest:market:k,   false",
    "contest:k,          contest:0123abcd:k, false",
    "contest:0123abcd:k, contest:k,          false",
    "contest:0123abcd:k, contest:0123abcd:l, false",
    "contest:0123abcd:k, contest:4567abcd:k, true",
    "legacyKey,          api:finnhub,        true",
    "api:http,           contest:market:k,   true"
  })
  void onlyAnotherKindOfPricesOrAnotherSeedIsAChange(
      String before, String after, boolean isChange) {
    assertThat(SourceGuard.change(before, after).isPresent()).isEqualTo(isChange);
  }
}
