package io.rialto.node.trading.market;

import io.grpc.ManagedChannel;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Connections to the quote proxies that no lookup uses. One is in use until it fails. Any thread.
 */
final class ProxyChannels {
  private final List<ManagedChannel> channels;
  private final AtomicReference<ManagedChannel> current;

  ProxyChannels(Transport transport, List<String> endpoints) {
    channels =
        endpoints.stream()
            .map(
                each ->
                    transport
                        .to(each)
                        .maxInboundMessageSize(TransportLimits.MESSAGE_BYTES_MAX)
                        .build())
            .toList();
    current = new AtomicReference<>(channels.isEmpty() ? null : channels.get(0));
  }

  boolean isEmpty() {
    return channels.isEmpty();
  }

  ManagedChannel current() {
    return current.get();
  }

  /** Goes on to the next proxy, unless another call has done so. */
  void failed(ManagedChannel channel) {
    current.compareAndSet(channel, channels.get((channels.indexOf(channel) + 1) % channels.size()));
  }

  void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
