package io.rialto.metrics;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A few pages over plain HTTP, for those that watch a program.
 *
 * <p>A supervisor kills a program that does not answer, so no caller may keep another one waiting:
 * the one thread waits for nobody, each connection carries one request and ends soon, and where
 * there are too many the oldest makes room.
 */
public final class PagePort implements AutoCloseable {
  /** How long a caller may take to send its request and to read the answer. */
  public static final int CALL_MILLIS_MAX = 5_000;

  /** Callers at once, if the open-file limit allows; for one more the oldest is cut off. */
  public static final int CONNECTIONS_MAX = 256;

  private static final Logger LOG = LoggerFactory.getLogger(PagePort.class);

  private final Map<String, Supplier<CompletableFuture<Page>>> pages;
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("rialto-health", true), NioIoHandler.newFactory());
  private final Channel server;
  private final ConnectionLimit limit =
      new ConnectionLimit("health", ProcessResources.current().sideConnections(CONNECTIONS_MAX));

  /** In the order of their arrival; the thread's own. */
  private final Set<Channel> connections = new LinkedHashSet<>();

  /**
   * Serves at once.
   *
   * @param listen port 0 takes a free one
   * @param pages by path, as {@code /live}; each is asked with each call and must not block
   * @throws IOException if the address cannot be bound
   */
  public PagePort(InetSocketAddress listen, Map<String, Supplier<CompletableFuture<Page>>> pages)
      throws IOException {
    this.pages = Map.copyOf(pages);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(thread)
            .channel(NioServerSocketChannel.class)
            .childHandler(new Connected())
            .bind(listen)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      thread.shutdownGracefully();
      throw new IOException("no health at " + listen + ": " + bound.cause(), bound.cause());
    }
    server = bound.channel();
  }

  /**
   * Health and metrics of a program that lives as long as its process: {@code /live}, {@code
   * /ready} and {@code /metrics}.
   *
   * @param notReady the reasons why it cannot be counted on now; must not block
   */
  public static PagePort of(
      InetSocketAddress listen, Supplier<List<String>> notReady, Metrics metrics)
      throws IOException {
    PagePort port =
        new PagePort(
            listen,
            Map.of(
                "/live", () -> CompletableFuture.completedFuture(Page.verdict("live", List.of())),
                "/ready",
                    () -> CompletableFuture.completedFuture(Page.verdict("ready", notReady.get())),
                "/metrics", metrics::page));
    metrics.with(port.connectionLimit());
    return port;
  }

  /** Sets up a caller's connection. */
  final class Connected extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel connection) {
      connection.pipeline().addLast(new HttpServerCodec(), new Answering());
      Future<?> end =
          connection
              .eventLoop()
              .schedule(() -> connection.close(), CALL_MILLIS_MAX, TimeUnit.MILLISECONDS);
      connections.add(connection);
      connection
          .closeFuture()
          .addListener(
              closed -> {
                end.cancel(false);
                connections.remove(connection);
                limit.closed(connection);
              });
      // Each counts as a host of its own: a port that makes room needs no reserve.
      if (!limit.admit(connection, connection)) {
        connections.iterator().next().close();
        if (!limit.admit(connection, connection)) {
          connection.close();
        }
      }
    }
  }

  private final class Answering extends SimpleChannelInboundHandler<HttpRequest> {
    private boolean hasRequest;

    @Override
    protected void channelRead0(ChannelHandlerContext connection, HttpRequest request) {
      // The codec goes on decoding pipelined requests, even after the connection is closed.
      if (hasRequest) {
        return;
      }
      hasRequest = true;
      page(request)
          .whenComplete(
              (page, failure) -> {
                if (failure != null) {
                  LOG.warn("{} cannot be answered", request.uri(), failure);
                }
                connection
                    .writeAndFlush(failure == null ? response(page) : response(empty(500)))
                    .addListener(ChannelFutureListener.CLOSE);
              });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext connection, Throwable failure) {
      LOG.debug("a caller is lost", failure);
      connection.close();
    }
  }

  private CompletableFuture<Page> page(HttpRequest request) {
    if (request.decoderResult().isFailure()) {
      return CompletableFuture.completedFuture(empty(400));
    }
    return pages.entrySet().stream()
        .filter(page -> request.uri().startsWith(page.getKey()))
        .findFirst()
        .map(page -> page.getValue().get())
        .orElseGet(() -> CompletableFuture.completedFuture(empty(404)));
  }

  private static Page empty(int status) {
    return new Page(status, "application/json", "");
  }

  private static FullHttpResponse response(Page page) {
    ByteBuf body = Unpooled.copiedBuffer(page.text(), StandardCharsets.UTF_8);
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(page.status()), body);
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, page.contentType())
        .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    return response;
  }

  public ConnectionLimit connectionLimit() {
    return limit;
  }

  /** The port that was bound. */
  public int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  @Override
  public void close() {
    server.close().awaitUninterruptibly();
    // The address stays bound until the selector has dropped the channel.
    thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CALL_MILLIS_MAX);
  }
}
