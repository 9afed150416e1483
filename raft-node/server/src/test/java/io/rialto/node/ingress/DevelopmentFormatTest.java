package io.rialto.node.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.hosting.TargetFormat;
import io.rialto.node.ingress.peers.PeerClock;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.ops.NodeClock;
import io.rialto.proto.log.LogEntry;
import java.util.List;
import java.util.Map;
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
  void aNewClusterStartsInItWithTheOption() {
    select("10");
    start(List.of());

    assertThat(format()).isEqualTo(10);
    assertThat(node.machine.log()).isNotEmpty().allMatch(entry -> entry.getFormatVersion() == 7);
    assertThat(TargetFormat.warning().orElseThrow()).contains("10, which is in development");
  }

  @Test
  void anExistingClusterGetsItOnlyByAnUpgradeWithTheOption() {
    start(logOf(9, 6));
    assertThat(node.ingress.upgradeRows().join()).isZero();

    select("10");
    node.machine.elect("n1", true);
    node.openStream();
    assertThat(format()).isEqualTo(9);
    assertThat(node.machine.log()).allMatch(entry -> entry.getFormatVersion() == 6);

    assertThat(node.ingress.upgradeRows().join()).isPositive();
    assertThat(format()).isEqualTo(10);
  }

  @Test
  void aClusterKeepsItWithoutTheOption() {
    start(logOf(10, 7));

    assertThat(node.ingress.upgradeRows().join()).isZero();
    assertThat(format()).isEqualTo(10);
    assertThat(node.machine.log()).allMatch(entry -> entry.getFormatVersion() == 7);
  }

  @Test
  void anUpgradeIsRefusedBesideAMemberWithoutTheOption() {
    select("10");
    try (PeerClock peer = new PeerClock()) {
      peer.supports(9, Rows.REVISION);
      node =
          new TestNode(
              "n1",
              new ConcurrentHashMap<>(Map.of("n2", peer.endpoint())),
              NodeClock.SYSTEM,
              logOf(9, 6));

      await()
          .atMost(TestNode.PATIENCE)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> node.ingress.upgradeRows().join())
                      .hasMessageContaining("n2 cannot be raised to storage format 10")
                      .hasMessageContaining("RIALTO_DEVELOPMENT_FORMAT=10"));
      assertThat(format()).isEqualTo(9);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "9", "8"})
  void aReleasedFormatSelectsNothing(String value) {
    select(value);

    assertThat(TargetFormat.of(0)).isEqualTo(9);
    assertThat(TargetFormat.warning()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"11", "ten", "-1", "99999999999"})
  void anUnknownFormatIsRefused(String value) {
    select(value);

    assertThatIllegalArgumentException()
        .isThrownBy(TargetFormat::warning)
        .withMessageContainingAll("RIALTO_DEVELOPMENT_FORMAT", value, "up to 10");
  }

  private static void select(String value) {
    System.setProperty(TargetFormat.PROPERTY, value);
  }

  private static List<LogEntry> logOf(int format, int entryVersion) {
    LogEntry first = TestNode.formatFiveLog().get(0);
    return List.of(first.toBuilder().setFormatVersion(entryVersion).setRowForm(format).build());
  }

  private void start(List<LogEntry> log) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log);
    node.openStream();
  }

  private int format() {
    return node.machine.standing().rowForm();
  }
}
