package io.rialto.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.StateView;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaintextAlarmTest {

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void itIsRaisedOnceAuthenticationIsEnabledUnlessTheTransportIsPrivate(
      boolean isPrivate, double raised) {
    InMemoryState state = new InMemoryState();
    PlaintextAlarm alarm = new PlaintextAlarm(isPrivate, () -> StateView.of(state, () -> {}));
    MeterRegistry registry = new SimpleMeterRegistry();
    alarm.bindTo(registry);
    alarm.check();
    assertThat(registry.get("rialto.authentication.without.tls").gauge().value()).isZero();

    ClusterLife life = new ClusterLife(77, ClusterLife.FIRST_SESSION_MIN, false);
    Entry enabling =
        new Entry(1, 1, life, "n1", 1, List.of(), List.of(new Operation.Close("root", "hash")));
    state.write(Trading.chassis(state, MachineLimits.standard()).apply(enabling, true).changes());
    alarm.check();

    assertThat(registry.get("rialto.authentication.without.tls").gauge().value()).isEqualTo(raised);
  }
}
