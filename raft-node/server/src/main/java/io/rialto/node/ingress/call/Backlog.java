package io.rialto.node.ingress.call;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.rialto.node.transport.TransportLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection's part of the {@code UnsentReplies}, by call. Thread-safe. */
public final class Backlog {
  public static final Attributes.Key<Backlog> KEY = Attributes.Key.create("rialto-backlog");
  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

  private record Unsent(long bytes, long sinceNanos) {}

  private final Channel channel;
  private final AtomicLong bytesOfNode;
  private final LongSupplier nanos;
  private final Runnable onGrowth;

  // Guarded by this.
  private final Map<Object, Unsent> byCall = new HashMap<>();
  private final Set<Integer> refusedQueryHashes = new HashSet<>();
  private long bytes;
  private boolean isClosed;

  /** The channel is null if it was closed during its handshake. */
  public Backlog(Channel channel, AtomicLong bytesOfNode, LongSupplier nanos, Runnable onGrowth) {
    this.channel = channel;
    this.bytesOfNode = bytesOfNode;
    this.nanos = nanos;
    this.onGrowth = onGrowth;
    isClosed = channel == null;
  }

  public static Backlog of(ServerCall<?, ?> call) {
    return call.getAttributes().get(KEY);
  }

  /**
   * Whether this connection has less than half of what the node has left below a bound. So one
   * connection gets a third at most, and each one that stalls leaves room for the next.
   */
  public synchronized boolean hasRoomBelow(long nodeBytesMax) {
    return !isClosed && 2 * bytes < nodeBytesMax - bytesOfNode.get();
  }

  /** Remembers that this query's reply was too large to be sent. */
  synchronized void refused(MessageLite query) {
    if (refusedQueryHashes.size() == TransportLimits.CALLS_PER_CONNECTION_MAX) {
      refusedQueryHashes.clear();
    }
    refusedQueryHashes.add(query.hashCode());
  }

  synchronized boolean wasRefused(MessageLite query) {
    return refusedQueryHashes.contains(query.hashCode());
  }

  public void add(Object call, long more) {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      byCall.merge(
          call,
          new Unsent(more, nanos.getAsLong()),
          (had, added) -> new Unsent(had.bytes() + added.bytes(), had.sinceNanos()));
      count(more);
    }
    onGrowth.run();
  }

  public synchronized void remove(Object call) {
    Unsent unsent = byCall.remove(call);
    if (unsent != null) {
      count(-unsent.bytes());
    }
  }

  /** Netty frees a cancelled call's replies only once the socket has taken the stream's reset. */
  public synchronized void removeWhenFlushed(Object call) {
    if (byCall.containsKey(call)) {
      atSocket(
          socket ->
              socket.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(flushed -> remove(call)));
    }
  }

  public synchronized long bytesOfAge(long millis) {
    long latestNanos = nanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(millis);
    return byCall.values().stream()
        .filter(unsent -> unsent.sinceNanos() - latestNanos <= 0)
        .mapToLong(Unsent::bytes)
        .sum();
  }

  public synchronized void drop() {
    if (!isClosed) {
      LOG.warn(
          "closing the connection of {}, which has left {} bytes of replies unread",
          channel.remoteAddress(),
          bytes);
      forget();
      atSocket(ChannelHandlerContext::close);
    }
  }

  /** The connection is closed, or about to be. */
  public synchronized void forget() {
    isClosed = true;
    byCall.clear();
    count(-bytes);
  }

  private void count(long more) {
    bytes += more;
    bytesOfNode.addAndGet(more);
  }

  /** Acts below HTTP/2 and TLS, which would wait for the reader before they close. */
  private void atSocket(Consumer<ChannelHandlerContext> action) {
    channel
        .eventLoop()
        .execute(
            () -> {
              if (channel.isActive()) {
                action.accept(channel.pipeline().firstContext());
              }
            });
  }
}
