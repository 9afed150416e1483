package io.rialto.node.raft.ratis;

import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.ProcessResources;
import io.rialto.node.raft.RaftLimits;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;

/**
 * Bounds the connections of the Raft port, which runs on the Netty that Ratis shades. Idle ones
 * stay: followers need theirs for the next election, and {@link LeaderLines} takes a closed one for
 * a leader's death. But they must answer pings: a peer that gives one up during a partition, or
 * loses power, cannot say so, and the connection would keep its place for hours.
 */
final class RaftAcceptor extends ChannelInboundHandlerAdapter {
  private final ConnectionLimit limit;

  private RaftAcceptor(ConnectionLimit limit) {
    this.limit = limit;
  }

  static ConnectionLimit limit(ProcessResources resources) {
    int share = resources.sideConnections(RaftLimits.RAFT_CONNECTIONS_MAX);
    return new ConnectionLimit("raft", Math.max(RaftLimits.RAFT_CONNECTIONS_MIN, share));
  }

  static NettyServerBuilder install(
      NettyServerBuilder port, ConnectionLimit limit, int pingSeconds) {
    return port.channelFactory(() -> channel(limit))
        .keepAliveTime(pingSeconds, TimeUnit.SECONDS)
        .keepAliveTimeout(pingSeconds, TimeUnit.SECONDS);
  }

  /** A listening channel of the kind that Ratis chooses for its event loops. */
  private static ServerChannel channel(ConnectionLimit limit) {
    ServerChannel channel =
        Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    channel.pipeline().addLast(new RaftAcceptor(limit));
    return channel;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    if (connection.remoteAddress() instanceof InetSocketAddress from
        && limit.admit(connection, from.getAddress().getHostAddress())) {
      connection.closeFuture().addListener(closed -> limit.closed(connection));
      context.fireChannelRead(connection);
    } else {
      // It has no event loop yet, which close() needs.
      connection.unsafe().closeForcibly();
    }
  }
}
