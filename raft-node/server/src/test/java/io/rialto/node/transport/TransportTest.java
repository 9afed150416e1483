package io.rialto.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the proxy is set for the whole virtual machine")
class TransportTest {

  /** Sends everything to one proxy, as -Dhttps.proxyHost does, and counts who asks. */
  private static final class OneProxyForAll extends ProxySelector {
    private final Proxy proxy;
    private final AtomicInteger asked = new AtomicInteger();

    OneProxyForAll(SocketAddress address) {
      proxy = new Proxy(Proxy.Type.HTTP, address);
    }

    @Override
    public List<Proxy> select(URI uri) {
      asked.incrementAndGet();
      return List.of(proxy);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
      throw new AssertionError("nobody is to connect to the proxy", failure);
    }
  }

  @Test
  void anHttpProxyForTheWholeMachineSeesNothingOfTheNodesOwnCalls() throws Exception {
    ProxySelector before = ProxySelector.getDefault();
    Server node =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new HealthStatusManager().getHealthService())
            .build()
            .start();
    // It takes connections and never answers.
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      OneProxyForAll proxies = new OneProxyForAll(proxy.getLocalSocketAddress());
      ProxySelector.setDefault(proxies);
      ManagedChannel channel = Transport.plainText().to("127.0.0.1:" + node.getPort()).build();
      try {
        assertThat(
                HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance())
                    .getStatus())
            .isEqualTo(ServingStatus.SERVING);
        assertThat(proxies.asked).hasValue(0);
      } finally {
        channel.shutdownNow();
      }
    } finally {
      ProxySelector.setDefault(before);
      node.shutdownNow();
    }
  }
}
