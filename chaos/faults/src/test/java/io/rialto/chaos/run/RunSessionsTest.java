package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.ResultCode;
import org.junit.jupiter.api.Test;

class RunSessionsTest {

  @Test
  void anUnknownSessionSettlesACommandOnlyIfItIsOfAFormerLife() {
    RunSessions sessions = new RunSessions();
    sessions.saw(7);
    assertThat(sessions.neverApplies(7, ResultCode.UNKNOWN_SESSION)).isFalse();

    sessions.lifeBegins();
    sessions.saw(8);

    assertThat(sessions.neverApplies(7, ResultCode.UNKNOWN_SESSION)).isTrue();
    assertThat(sessions.neverApplies(7, ResultCode.UNKNOWN_OUTCOME)).isFalse();
    assertThat(sessions.neverApplies(8, ResultCode.UNKNOWN_SESSION)).isFalse();
    assertThat(sessions.neverApplies(8, ResultCode.CANCELLED)).isTrue();
  }
}
