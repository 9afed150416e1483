package io.rialto.client.console.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.policy.ConcurrencyLimiter.Permit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {

  private final ConcurrencyLimiter limiter = new ConcurrencyLimiter();

  private long admitted(IntFunction<String> caller, boolean isAnonymous, boolean isOpen) {
    return IntStream.range(0, 2 * Route.LIVE.inFlightMax)
        .mapToObj(i -> new Permit(caller.apply(i), isAnonymous, () -> true))
        .filter(permit -> limiter.tryAcquire(Route.LIVE, permit, isOpen))
        .count();
  }

  @Test
  void anonymousCallersFromAnyNumberOfAddressesLeaveRoomForUsers() {
    assertThat(admitted(i -> "address " + i, true, false)).isEqualTo(Route.LIVE.anonymousMax);
    assertThat(admitted(i -> "alice", false, false)).isEqualTo(Route.LIVE.perCallerMax);
  }

  @Test
  void withoutAuthenticationOnlyTheTotalCounts() {
    assertThat(admitted(i -> "address", true, true)).isEqualTo(Route.LIVE.inFlightMax);
  }
}
