package io.rialto.client.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoginThrottleTest {

  private final LoginThrottle throttle = new LoginThrottle();

  private long guessesAtAlice(long nowMillis) {
    return IntStream.range(0, 100)
        .filter(i -> throttle.tryAcquire("a", "alice", nowMillis))
        .count();
  }

  @Test
  void afterABurstOneGuessAMinuteReachesAnAccount() {
    assertThat(guessesAtAlice(0)).isEqualTo(ConsoleLimits.ACCOUNT_FAILURES_MAX);
    assertThat(throttle.tryAcquire("a", "ALICE", 0)).isFalse();
    assertThat(throttle.tryAcquire("a", "bob", 0)).as("a colleague behind one NAT").isTrue();
    assertThat(guessesAtAlice(ConsoleLimits.ACCOUNT_FAILURE_MILLIS)).isEqualTo(1);
  }

  @Test
  void oneAddressCannotTryEveryAccount() {
    assertThat(IntStream.range(0, 100).filter(i -> throttle.tryAcquire("a", "u" + i, 0)).count())
        .isEqualTo(ConsoleLimits.ADDRESS_FAILURES_MAX);
    assertThat(throttle.tryAcquire("b", "u0", 0)).isTrue();
  }

  @Test
  void refundedAttemptsDoNotEvictAnAccountsBucket() {
    assertThat(guessesAtAlice(0)).isPositive();
    for (int name = 0; name < 20_000; name++) {
      assertThat(throttle.tryAcquire("a", "no name " + name, 0)).isTrue();
      throttle.refund("a", "no name " + name);
    }
    assertThat(guessesAtAlice(0)).isZero();
  }

  @Test
  void aDeviceTokenIsNotValidForANameThatOnlySignsAlike() {
    KnownBrowsers browsers = new KnownBrowsers(text -> text.replace('é', '?'));
    String token = browsers.issue("a?", 0);
    assertThat(browsers.isValid(token, "a?", 0)).isTrue();
    assertThat(browsers.isValid(token, "aé", 0)).isFalse();
  }
}
