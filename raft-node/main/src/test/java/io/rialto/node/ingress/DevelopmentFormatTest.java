package io.rialto.node.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.proto.log.LogEntry;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster gets the storage format that is in development only on request. */
@Isolated("sets a system property")
class DevelopmentFormatTest {
  private TestNode node;

  @AfterEach
  void stop() {
    System.clearProperty(TargetFormat.PROPERTY);
    if (node != null) {
      node.close();
      assertThat(node.halts).isEmpty();
    }
  }

  @Test
  void aNewClusterStartsInTheFormatThatTheOptionSelects() {
    select(Integer.toString(Chassis.DEVELOPMENT_FORM));
    start(List.of());

    assertThat(format()).isEqualTo(Chassis.DEVELOPMENT_FORM);
    assertThat(TargetFormat.warning().isPresent()).isEqualTo(format() > Chassis.NEWEST_FORM);
  }

  @Test
  void anExistingClusterGetsItOnlyByAnUpgrade() {
    select(Integer.toString(Chassis.DEVELOPMENT_FORM));
    start(TestNode.logOf(9));
    assertThat(format()).as("after the raise").isEqualTo(10);

    node.upgrade().join();
    assertThat(format()).isEqualTo(Chassis.DEVELOPMENT_FORM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "10", "9", "8"})
  void aReleasedFormatSelectsNothing(String value) {
    select(value);

    assertThat(TargetFormat.of(0)).isEqualTo(10);
    assertThat(TargetFormat.warning()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"12", "ten", "-1", "99999999999"})
  void anUnknownFormatIsRefused(String value) {
    select(value);

    assertThatIllegalArgumentException()
        .isThrownBy(TargetFormat::warning)
        .withMessageContainingAll("RIALTO_DEVELOPMENT_FORMAT", value, "up to 11");
  }

  private static void select(String value) {
    System.setProperty(TargetFormat.PROPERTY, value);
  }

  private void start(List<LogEntry> log) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log);
    node.openStream();
  }

  private int format() {
    return node.machine.standing().rowForm();
  }
}
