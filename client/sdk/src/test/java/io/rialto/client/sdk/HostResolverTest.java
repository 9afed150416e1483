package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An idle channel looks nothing up; .ci/try-applications connects to such names. */
class HostResolverTest {

  @ParameterizedTest
  @ValueSource(strings = {"rialto_n1_1:7001", "[::1]:7001", "127.0.0.1:7001", "a%b/c+d?:1"})
  void everyEndpointThatTheOptionsAcceptGetsAChannel(String endpoint) {
    ManagedChannel channel = new NettyTransport(null).open(endpoint, Runnable::run);
    channel.shutdownNow();

    assertThat(channel.authority()).isEqualTo(endpoint);
    assertThat(NameResolverRegistry.getDefaultRegistry().getDefaultScheme())
        .as("the resolver of the application's own channels")
        .isEqualTo("dns");
  }
}
