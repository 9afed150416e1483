package io.rialto.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoginThrottleTest {
  private final LoginThrottle throttle = new LoginThrottle();

  @Test
  void theTyposOfAGatewaysOtherVisitorsKeepNobodyOut() {
    for (int visitor = 0; visitor < 100; visitor++) {
      assertThat(throttle.wrong("user" + visitor, "gateway"))
          .isLessThanOrEqualTo(LoginThrottle.WRONG_ANSWER_MILLIS_MAX);
      assertThat(throttle.waitMillis("user" + visitor, "gateway")).isZero();
    }
  }

  @Test
  void guessesAtOneAccountWaitLongerThanTheirAnswers() {
    for (int guess = 0; guess < 20; guess++) {
      assertThat(throttle.wrong("alice", "guesser"))
          .isLessThanOrEqualTo(LoginThrottle.WRONG_ANSWER_MILLIS_MAX);
    }

    assertThat(throttle.waitMillis("alice", "guesser"))
        .isGreaterThan(LoginThrottle.WRONG_ANSWER_MILLIS_MAX);
    assertThat(throttle.waitMillis("alice", "home")).isZero();
  }

  @Test
  void everySpellingOfANameIsOneAccount() {
    for (int guess = 0; guess < 20; guess++) {
      throttle.wrong("ALICE", "guesser");
    }
    assertThat(throttle.waitMillis("aLice", "guesser")).isPositive();
    throttle.right("Alice");
    assertThat(throttle.wrong("ALICE", "home")).isZero();
  }
}
