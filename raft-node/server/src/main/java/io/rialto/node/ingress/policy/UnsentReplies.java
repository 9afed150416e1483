package io.rialto.node.ingress.policy;

import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.rialto.metrics.GrpcConnections;
import io.rialto.node.ingress.call.Backlog;
import io.rialto.node.ingress.call.IngressLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes that the client port has handed to gRPC and that have not reached a socket. gRPC
 * queues them in direct memory, without a limit.
 *
 * <p>Each connection has a {@link Backlog}, which its {@link CountedCall}s keep up to date. While a
 * connection has used its share, {@code LargeReplies} are refused and its watches are held back.
 * Other replies always go. If they add up to too much, or if readers stall, this class closes
 * connections: nothing else takes a queued reply back. Their clients retry as after any lost
 * connection. Thread-safe.
 *
 * <p>At twice a connection's share, a command's result above 8 KiB is replaced by {@code
 * UNKNOWN_OUTCOME}, except on a session's stream. A refused read's retry is refused without being
 * run until there is room. Dumps, scans, backups and a watch's large updates are sent no faster
 * than they are read. Such an update takes one of the threads for scans, so if its reader stalls
 * for 10 s while another scan waits, the watch ends with {@code ABORTED}, and the SDK resumes it.
 */
public final class UnsentReplies extends ServerTransportFilter {
  private final Set<Backlog> backlogs = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytes = new AtomicLong();
  private final LongSupplier nanos;

  private record Share(Backlog backlog, long bytes) {}

  public UnsentReplies(LongSupplier nanos) {
    this.nanos = nanos;
  }

  @Override
  public Attributes transportReady(Attributes connection) {
    Channel channel = connection.get(GrpcConnections.CHANNEL);
    Backlog backlog = new Backlog(channel, bytes, nanos, this::dropLargestIfFull);
    backlogs.add(backlog);
    return connection.toBuilder().set(Backlog.KEY, backlog).build();
  }

  @Override
  public void transportTerminated(Attributes connection) {
    // Null if the handshake failed.
    Backlog backlog = connection == null ? null : connection.get(Backlog.KEY);
    if (backlog != null) {
      backlogs.remove(backlog);
      backlog.forget();
    }
  }

  /** Of all connections together. */
  public long bytes() {
    return bytes.get();
  }

  /** To be called regularly. A few slow readers are left alone. */
  public void dropStalled() {
    if (bytes() > IngressLimits.STALLED_BYTES_MAX) {
      dropDownTo(IngressLimits.STALLED_BYTES_MAX, IngressLimits.REPLY_STALL_MILLIS);
    }
  }

  private void dropLargestIfFull() {
    if (bytes() > IngressLimits.UNSENT_BYTES_MAX) {
      dropDownTo(IngressLimits.UNSENT_BYTES_MAX, 0);
    }
  }

  /** Closes the connections with the most bytes of that age, until the others have few enough. */
  private synchronized void dropDownTo(long bytesMax, long ageMillis) {
    List<Share> shares =
        backlogs.stream()
            .map(backlog -> new Share(backlog, backlog.bytesOfAge(ageMillis)))
            .filter(share -> share.bytes() > 0)
            .sorted(Comparator.comparingLong(Share::bytes).reversed())
            .toList();
    long left = shares.stream().mapToLong(Share::bytes).sum();
    for (int next = 0; left > bytesMax; next++) {
      shares.get(next).backlog().drop();
      left -= shares.get(next).bytes();
    }
  }
}
