package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.RecordedEvents;
import io.rialto.chaos.cluster.EtcdCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Short loads on real clusters: whether the figures are there and fit together. */
@Tag("full")
class LoadIT {

  private static final int RATE = 200;
  private static final int CLIENTS = 2;

  /** The most that the clients are to send in that time; {@code LoadClientTest} has the rest. */
  private static long dueWithin(long nanos) {
    return nanos * RATE / 1_000_000_000L + CLIENTS + 1;
  }

  private static LoadPlan plan(int commandsPerSecond, Optional<Upheaval> then) {
    return new LoadPlan(
        3,
        256,
        100,
        10,
        CLIENTS,
        512,
        commandsPerSecond,
        Duration.ofSeconds(2),
        Duration.ofSeconds(3),
        then,
        1,
        false);
  }

  @Test
  void aClosedLoopIsMeasuredAndComparedWithTheEngineAlone() throws Exception {
    RecordedEvents screen = new RecordedEvents();

    LoadOutcome outcome =
        new LoadBench(plan(0, Optional.empty()), BuiltPrograms.find(), screen).againAfter(1).run();
    NoopCeiling ceiling = NoopCeiling.of(outcome, BuiltPrograms.find(), screen);

    assertThat(outcome.holds()).isTrue();
    assertThat(outcome.perSecond()).hasSize(3);
    ObjectNode json = LoadText.json("throughput", outcome);
    assertThat(json.get("commandsPerSecond").asDouble()).isPositive();
    assertThat(json.get("p50Millis").asDouble())
        .isPositive()
        .isLessThanOrEqualTo(json.get("p999Millis").asDouble());
    assertThat(json.get("commandsPerEntry").asDouble()).isGreaterThan(1);
    assertThat(json.at("/later/p50Millis").asDouble()).isPositive();
    assertThat(json.get("nodes").asInt()).isEqualTo(3);
    assertThat(json.get("unknown").asInt()).isZero();
    assertThat(json.get("cpuMicrosPerCommandByPart").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("client", "followers", "leader", "quotes");
    assertThat(ceiling.commandsPerSecond()).isPositive();
  }

  @ParameterizedTest
  @EnumSource
  void anOpenLoopGoesOnWhileColdNodesAreMeasured(Upheaval upheaval) throws Exception {
    LoadOutcome outcome =
        new LoadBench(plan(RATE, Optional.of(upheaval)), BuiltPrograms.find(), new RecordedEvents())
            .run();

    assertThat(outcome.holds()).isTrue();
    assertThat(outcome.counts().unknown()).isZero();
    assertThat(outcome.micros().getTotalCount()).isBetween(1L, dueWithin(outcome.windowNanos()));
    ColdStart cold = outcome.coldStart().orElseThrow();
    assertThat(cold.outageMillis()).isPositive();
    assertThat(cold.perSecond()).hasSize(10);
    assertThat(cold.window().micros().getTotalCount())
        .isBetween(1L, dueWithin(cold.window().nanos()));
    ObjectNode json = LoadText.json("latency", outcome);
    assertThat(json.get("coldStart").get("after").asText()).isEqualTo(upheaval.toString());
    assertThat(json.get("coldStart").get("commandsPerSecond").asDouble()).isPositive();
    assertThat(LoadText.text(outcome)).contains("after a " + upheaval);
  }

  @Test
  void etcdIsMeasuredWithALoadOfTheSameShape() throws Exception {
    Optional<String> lacking = EtcdCluster.lacking();
    assumeTrue(lacking.isEmpty(), () -> lacking.orElse(""));

    EtcdPeer etcd = EtcdPeer.of(plan(RATE, Optional.empty()), new RecordedEvents());

    assertThat(etcd.failed()).isZero();
    assertThat(etcd.putsPerSecond()).isPositive();
    assertThat(etcd.micros().getTotalCount()).isPositive();
  }

  @Test
  void whatCertificatesAndLogInsCostIsMeasured() throws Exception {
    SecurePeer secure =
        SecurePeer.of(plan(RATE, Optional.empty()), BuiltPrograms.find(), new RecordedEvents());

    assertThat(secure.quiet().micros().getTotalCount()).isPositive();
    assertThat(secure.besieged().micros().getTotalCount()).isPositive();
    assertThat(secure.logInsPerSecond()).isPositive();
  }
}
