package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stamps while wall clocks are set. Node 0 leads. */
class StampsTest implements NodeClock {
  private long nowMillis;
  private long suspendedMillis;
  private long[] offsets;
  private int stepDowns;
  private PeerClocks peers;
  private Stamps stamps;

  @ParameterizedTest
  @CsvSource({"1,3000", "1,-3000", "2,3000", "3,3000", "3,-3000", "3,3300", "5,-3000"})
  void hoursOfCorrectionsAreFollowed(int nodes, long stepMillis) {
    start(nodes);
    for (int i = 0; i < 240; i++) {
      stepAll(stepMillis);
      lead(30_000);
      assertThat(stamps.millis() - millis()).isBetween(-300L, 300L);
    }
  }

  @ParameterizedTest
  @CsvSource({"0,1500", "0,-3000", "0,3000", "0,3600000", "1,3000", "2,-3000", "1,3600000"})
  void oneWrongClockOfThreeMovesNothing(int node, long errorMillis) {
    start(3);
    offsets[node] = errorMillis;
    lead(60_000);
    assertThat(stamps.millis()).isEqualTo(nowMillis);
  }

  @ParameterizedTest
  @CsvSource({"1,11000", "1,-11000", "3,11000", "3,-3600000"})
  void aJumpIsNotFollowed(int nodes, long jumpMillis) {
    start(nodes);
    stepAll(jumpMillis);
    nowMillis += 60_000;
    readPeers();
    assertThat(stamps.millis()).isEqualTo(nowMillis);
    assertThat(stamps.allowed()).isEqualTo(nodes == 1);
    assertThat(stepDowns).isEqualTo(nodes == 1 ? 0 : 1);
  }

  @Test
  void slowedStampsNeverGoBack() {
    start(1);
    stepAll(-3_000);
    for (int i = 0; i < 100; i++) {
      long before = stamps.millis();
      nowMillis++;
      assertThat(stamps.millis()).isBetween(before, before + 1);
    }
  }

  @Test
  void readingsFromBeforeACorrectionUnseatNoNewLeader() {
    start(3);
    stepAll(3_000);
    stamps.elected();
    assertThat(stamps.allowed()).isFalse();
    readPeers();
    lead(1_000);
    assertThat(stepDowns).isZero();
  }

  @Test
  void aTermThatBeganWithAWrongClockGetsNoAllowance() {
    start(3);
    offsets[0] = 5_000;
    stamps.elected();
    offsets[0] = 0;
    assertThat(stamps.allowed()).isFalse();
    assertThat(stepDowns).isOne();
  }

  @ParameterizedTest
  @CsvSource({"6000", "-6000"})
  void correctionsDoNotChangeTheLengthOfASuspend(long stepMillis) {
    start(1);
    stepAll(stepMillis);
    lead(60_000);
    long before = stamps.millis();
    suspendedMillis = 45_000;
    stepAll(3_600_000);
    assertThat(stamps.millis()).isEqualTo(before + 45_000);
  }

  private void start(int nodes) {
    offsets = new long[nodes];
    Map<String, String> endpoints = new HashMap<>();
    for (int node = 0; node < nodes; node++) {
      endpoints.put("n" + node, "");
    }
    peers = new PeerClocks(new Leaders(null, "n0", endpoints), this);
    stamps = new Stamps(this, peers, () -> stepDowns++);
    readPeers();
    assertThat(stamps.allowed()).isTrue();
  }

  private void stepAll(long millis) {
    Arrays.setAll(offsets, node -> offsets[node] + millis);
  }

  private void readPeers() {
    for (int node = 1; node < offsets.length; node++) {
      peers.read("n" + node, nowMillis + offsets[node], nanos());
    }
  }

  private void lead(long millis) {
    for (long passed = 0; passed < millis; passed += 1_000) {
      long before = stamps.millis();
      nowMillis += 1_000;
      assertThat(stamps.millis() - before).isBetween(888L, 1_112L);
      if (nowMillis % ClockLimits.CLOCK_READ_MILLIS == 0) {
        readPeers();
      }
      assertThat(stamps.allowed()).isTrue();
    }
  }

  @Override
  public long millis() {
    return nowMillis + offsets[0];
  }

  @Override
  public long nanos() {
    return nowMillis * 1_000_000;
  }

  @Override
  public OptionalLong uptimeMillis() {
    return OptionalLong.of(nowMillis + suspendedMillis);
  }
}
