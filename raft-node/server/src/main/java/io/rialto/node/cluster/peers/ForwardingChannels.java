package io.rialto.node.cluster.peers;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.rialto.node.transport.TransportLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The connections on which calls are passed on to one other node, each with no more calls than that
 * node takes on one: gRPC would let the next ones wait, unseen and without end. A further
 * connection is opened when those before are full. Thread-safe.
 */
public final class ForwardingChannels implements AutoCloseable {
  private final Supplier<ManagedChannel> connect;

  // Guarded by this.
  private final List<Line> lines = new ArrayList<>();
  private int calls;
  private int streams;

  public ForwardingChannels(Supplier<ManagedChannel> connect) {
    this.connect = connect;
  }

  /**
   * A place for one more call, or none if there are too many; to be left when the call is over.
   *
   * @param isStream whether the call may stay open for long: such ones leave room for the others
   */
  public synchronized Optional<Place> take(boolean isStream) {
    if (calls == PeerLimits.FORWARDED_CALLS_MAX
        || (isStream && streams == PeerLimits.FORWARDED_STREAMS_MAX)) {
      return Optional.empty();
    }
    Line line =
        lines.stream()
            .filter(open -> open.calls < TransportLimits.CALLS_PER_CONNECTION_MAX)
            .findFirst()
            .orElseGet(this::open);
    line.calls++;
    calls++;
    streams += isStream ? 1 : 0;
    return Optional.of(new Place(line, isStream));
  }

  private Line open() {
    Line line = new Line(connect.get());
    lines.add(line);
    return line;
  }

  private synchronized void leave(Place place) {
    place.line.calls--;
    calls--;
    streams -= place.isStream ? 1 : 0;
  }

  public synchronized List<ManagedChannel> channels() {
    return lines.stream().map(line -> line.channel).toList();
  }

  @Override
  public synchronized void close() {
    channels().forEach(ManagedChannel::shutdownNow);
  }

  private static final class Line {
    private final ManagedChannel channel;
    private int calls;

    Line(ManagedChannel channel) {
      this.channel = channel;
    }
  }

  /** One call's place on a connection. */
  public final class Place {
    private final Line line;
    private final boolean isStream;

    private Place(Line line, boolean isStream) {
      this.line = line;
      this.isStream = isStream;
    }

    public Channel channel() {
      return line.channel;
    }

    /** To be called once. */
    public void leave() {
      ForwardingChannels.this.leave(this);
    }
  }
}
