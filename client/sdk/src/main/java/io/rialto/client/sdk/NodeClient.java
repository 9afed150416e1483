package io.rialto.client.sdk;

import io.grpc.Channel;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Connections to individual nodes, for tools that use gRPC stubs, such as backup. Calls carry the
 * token that the caller names, not the options' credentials. Thread-safe.
 */
public final class NodeClient implements AutoCloseable {
  private final ClientOptions options;
  private final Wires wires;

  private NodeClient(ClientOptions options) {
    this.options = options;
    this.wires =
        new Wires(
            options,
            new ThreadScheduler(),
            new NettyTransport(options.tls()).diagnosing(true),
            () -> ThreadLocalRandom.current().nextLong());
  }

  /**
   * Connects to no node yet.
   *
   * @throws IllegalArgumentException if the nodes' CA certificate cannot be read
   */
  public static NodeClient connect(ClientOptions options) {
    return new NodeClient(options.withToken(""));
  }

  /**
   * A channel for one call, which is not retried. Even without a deadline, the call fails if the
   * node stops answering pings. Callbacks must not block.
   *
   * @param endpoint host:port of any node
   * @param token of a login; empty for none
   */
  public Channel channel(String endpoint, String token) {
    return new Wires(wires, token).channelTo(endpoint);
  }

  /**
   * Logins and logouts, which find the leader and are retried until the options' deadline.
   *
   * @param token of a login; empty for none
   */
  public AccessClient access(String token) {
    return AccessClient.within(options, new Wires(wires, token));
  }

  /**
   * Finishes the calls of {@link #access} as {@link AccessClient#close} does, and ends the rest.
   */
  @Override
  public void close() {
    wires.accepted().finish();
    abort();
  }

  /** Ends the calls in flight at once. */
  public void abort() {
    wires.shutDown();
  }
}
