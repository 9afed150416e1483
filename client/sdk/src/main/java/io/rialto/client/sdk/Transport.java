package io.rialto.client.sdk;

import io.grpc.ManagedChannel;
import java.util.concurrent.Executor;

/** How a client reaches nodes. {@link NettyTransport} is the real one. */
interface Transport {

  /**
   * A channel that connects with its first call and never retries one.
   *
   * @param endpoint host:port
   * @param executor runs the listeners of the channel's calls
   */
  ManagedChannel open(String endpoint, Executor executor);

  /** Whether a call should now end as soon as every node has failed permanently. */
  default boolean failsFast() {
    return false;
  }
}
