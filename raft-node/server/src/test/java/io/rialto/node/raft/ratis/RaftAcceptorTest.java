package io.rialto.node.raft.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.ProcessResources;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.NettyUtils;
import org.junit.jupiter.api.Test;

class RaftAcceptorTest {
  /** The client preface of HTTP/2, with empty settings. */
  private static final String HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  private final ConnectionLimit limit =
      RaftAcceptor.limit(new ProcessResources(1_024, 1 << 30, 128));

  @Test
  void nineVotersFitOnAHostWithManyCpusAndFewFiles() {
    for (int connection = 0; connection < 8 * 3; connection++) {
      assertThat(limit.admit(connection, "127.0.0.1")).isTrue();
    }
  }

  @Test
  void aConnectionWhosePeerHasVanishedLosesItsPlace() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    EventLoopGroup threads = NettyUtils.newEventLoopGroup("acceptor", 1, true);
    NettyServerBuilder port =
        NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
            .bossEventLoopGroup(threads)
            .workerEventLoopGroup(threads);
    Server server = RaftAcceptor.install(port, limit, 1).build().start();
    try (Socket silent = new Socket(loopback, server.getPort())) {
      silent.setSoTimeout(60_000);
      silent.getOutputStream().write(HTTP2.getBytes(US_ASCII));

      assertThat(silent.getInputStream().readAllBytes()).isNotEmpty();
      await().atMost(Duration.ofMinutes(1)).until(() -> limit.open() == 0);
    } finally {
      server.shutdownNow().awaitTermination();
      threads.shutdownGracefully();
    }
  }
}
