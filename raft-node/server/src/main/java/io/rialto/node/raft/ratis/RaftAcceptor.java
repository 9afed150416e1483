package io.rialto.node.raft.ratis;

import io.rialto.metrics.ConnectionLimit;
import java.net.InetSocketAddress;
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
 * a leader's death.
 */
final class RaftAcceptor extends ChannelInboundHandlerAdapter {
  private final ConnectionLimit limit;

  private RaftAcceptor(ConnectionLimit limit) {
    this.limit = limit;
  }

  /** A listening channel of the kind that Ratis chooses for its event loops. */
  static ServerChannel channel(ConnectionLimit limit) {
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
