package io.rialto.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private final ConnectionLimit limit = new ConnectionLimit("client", 64);

  @Test
  void aHostThatLeaksLeavesTheReserveToOthers() {
    assertThat(admitted("leaker", 100)).isEqualTo(56);
    for (int node = 1; node <= 4; node++) {
      assertThat(admitted("n" + node, 3)).isEqualTo(2);
    }
    assertThat(admitted("late", 1)).isZero();
    assertThat(limit.open()).isEqualTo(64);
    assertThat(limit.refused()).isEqualTo(44 + 4 + 1);
  }

  @Test
  void onlyAnAdmittedConnectionFreesAPlaceAndOnlyOnce() {
    admitted("a", 100);
    limit.closed("a/0");
    limit.closed("a/0");
    limit.closed("a/99");

    assertThat(limit.admit("next", "a")).isTrue();
    limit.closed("a/0");
    assertThat(limit.admit("another", "a")).isFalse();
  }

  @Test
  void aClosedChannelCountsUntilItsSelectorReleasesTheDescriptor() throws IOException {
    ConnectionLimit one = new ConnectionLimit("client", 1);
    try (Selector selector = Selector.open()) {
      SocketChannel channel = SocketChannel.open();
      try (channel) {
        channel.configureBlocking(false).register(selector, 0);
        assertThat(one.admit(channel, "a")).isTrue();
      }
      one.closed(channel);
      assertThat(one.admit("next", "a")).isFalse();

      selector.selectNow();
      assertThat(one.admit("next", "a")).isTrue();
    }
  }

  private long admitted(String host, int attempts) {
    return IntStream.range(0, attempts).filter(i -> limit.admit(host + "/" + i, host)).count();
  }
}
