package io.rialto.node.cluster.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class RefusedClockReadingTest {

  @Test
  void aRefusalIsOneWarningAndEndsWithANewConnection() throws Exception {
    ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream standardError = System.err;
    try (PeerClock clock = new PeerClock()) {
      Server peer =
          NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
              .addService(clock)
              .intercept(new RefusesFirstConnection())
              .build()
              .start();
      Leaders leaders = new Leaders(null, "n1", Map.of("n2", "127.0.0.1:" + peer.getPort()));
      System.setErr(new PrintStream(log, true, UTF_8));
      try (NodeConnections connections =
          new NodeConnections(leaders, Runnable::run, Transport.plainText())) {
        ClockWatch watch = new ClockWatch(leaders, connections, NodeClock.SYSTEM);
        watch.start(thread, () -> false, (node, reading) -> {});

        await().atMost(Duration.ofMinutes(1)).until(() -> watch.unheard().isEmpty());
      } finally {
        thread.shutdownNow();
        peer.shutdownNow();
        System.setErr(standardError);
      }
    }

    assertThat(log.toString(UTF_8))
        .containsOnlyOnce(
            "cannot read the clock of n2: it refuses this node's certificate: only nodes call this");
  }

  private static final class RefusesFirstConnection implements ServerInterceptor {
    private final AtomicReference<SocketAddress> first = new AtomicReference<>();

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      SocketAddress caller = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
      first.compareAndSet(null, caller);
      if (!first.get().equals(caller)) {
        return next.startCall(call, headers);
      }
      call.close(Status.PERMISSION_DENIED.withDescription("only nodes call this"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }
}
