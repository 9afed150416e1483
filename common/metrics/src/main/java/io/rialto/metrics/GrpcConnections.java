package io.rialto.metrics;

import io.grpc.netty.InternalNettyServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the connections of a gRPC server. gRPC has no such limit, and its transport filters see a
 * connection only after the handshake.
 */
public final class GrpcConnections {
  /** A connection without a call gets a graceful GOAWAY after this; the next call reconnects. */
  public static final int IDLE_SECONDS = 75;

  /** Heap that a process must have for each connection: several times what an idle one takes. */
  public static final int HEAP_BYTES_EACH = 64 << 10;

  private GrpcConnections() {}

  public static NettyServerBuilder limit(NettyServerBuilder server, ConnectionLimit limit) {
    // A channel factory needs explicit event loops. These are the ones that gRPC shares with the
    // process's outgoing channels, and shuts down by itself.
    InternalNettyServerBuilder.useNioTransport(server);
    return server
        .channelFactory(() -> new Acceptor(limit))
        .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS);
  }

  private static final class Acceptor extends NioServerSocketChannel {
    private final ConnectionLimit limit;

    Acceptor(ConnectionLimit limit) {
      this.limit = limit;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      SocketChannel socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      NioSocketChannel connection = null;
      try {
        if (!limit.admit(socket, socket.socket().getInetAddress().getHostAddress())) {
          return 0;
        }
        connection = new NioSocketChannel(this, socket);
        connection.closeFuture().addListener(closed -> limit.closed(socket));
        accepted.add(connection);
        return 1;
      } finally {
        if (connection == null) {
          limit.closed(socket);
          socket.close();
        }
      }
    }
  }
}
