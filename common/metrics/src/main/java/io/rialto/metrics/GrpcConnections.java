package io.rialto.metrics;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.InternalNettyServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.DefaultChannelPipeline;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;

/**
 * Bounds the connections of a gRPC server. gRPC has no such limit, and its transport filters see a
 * connection only after the handshake.
 */
public final class GrpcConnections {
  /** A connection without a call gets a graceful GOAWAY after this; the next call reconnects. */
  public static final int IDLE_SECONDS = 75;

  /** Heap that a process must have for each connection: several times what an idle one takes. */
  public static final int HEAP_BYTES_EACH = 64 << 10;

  /** The transport attribute with a connection's channel, which gRPC does not show. */
  public static final Attributes.Key<Channel> CHANNEL = Attributes.Key.create("rialto-channel");

  /**
   * A silent client is pinged after this, and has as long to answer. Otherwise the streams of one
   * that has vanished would count against the limits for two hours.
   */
  private static final int PING_SECONDS = 120;

  /** Held, because the JDK forgets a logger's level with the logger. */
  private static final Logger CONNECTION_LOG =
      Logger.getLogger("io.grpc.netty.NettyServerTransport.connections");

  static {
    // At INFO, gRPC logs a stack trace for a failed connection, which anybody can cause.
    CONNECTION_LOG.setLevel(Level.WARNING);
  }

  private GrpcConnections() {}

  public static NettyServerBuilder limit(NettyServerBuilder server, ConnectionLimit limit) {
    // A channel factory needs explicit event loops. These are the ones that gRPC shares with the
    // process's outgoing channels, and shuts down by itself.
    InternalNettyServerBuilder.useNioTransport(server);
    OpenChannels channels = new OpenChannels();
    return server
        .channelFactory(() -> new Acceptor(limit, channels))
        .addTransportFilter(channels)
        .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(PING_SECONDS, TimeUnit.SECONDS)
        .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS);
  }

  /** Finds a connection's channel by its two addresses. */
  private static final class OpenChannels extends ServerTransportFilter {
    private record Ends(SocketAddress local, SocketAddress remote) {}

    private final Map<Ends, Channel> byEnds = new ConcurrentHashMap<>();

    void add(Channel channel) {
      Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
      byEnds.put(ends, channel);
      channel.closeFuture().addListener(closed -> byEnds.remove(ends, channel));
    }

    @Override
    public Attributes transportReady(Attributes connection) {
      Ends ends =
          new Ends(
              connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
              connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
      return connection.toBuilder().set(CHANNEL, byEnds.get(ends)).build();
    }
  }

  /** Netty repeats a TLS failure after gRPC has handled it, and would log its stack trace. */
  private static final class Connection extends NioSocketChannel {
    Connection(Channel acceptor, SocketChannel socket) {
      super(acceptor, socket);
    }

    @Override
    protected DefaultChannelPipeline newChannelPipeline() {
      return new DefaultChannelPipeline(this) {
        @Override
        protected void onUnhandledInboundException(Throwable failure) {
          if (!(failure.getCause() instanceof SSLException)) {
            super.onUnhandledInboundException(failure);
          }
        }
      };
    }
  }

  private static final class Acceptor extends NioServerSocketChannel {
    private final ConnectionLimit limit;
    private final OpenChannels channels;

    Acceptor(ConnectionLimit limit, OpenChannels channels) {
      this.channels = channels;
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
        connection = new Connection(this, socket);
        connection.closeFuture().addListener(closed -> limit.closed(socket));
        channels.add(connection);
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
