package io.rialto.client.sdk;

import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.scripted.VirtualClock;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Clients on virtual time that reach scripted nodes in memory. No test waits for a timeout, and
 * none expires because the host is busy.
 */
final class VirtualClients extends VirtualClock implements Scheduler {

  final InMemoryNetwork network;

  VirtualClients(ScriptedNode... nodes) {
    network = new InMemoryNetwork(this, List.of(nodes));
  }

  Wires wires(ClientOptions options) {
    return new Wires(options, this, network::open, new SplittableRandom(1));
  }

  RialtoClient connect(ClientOptions options) {
    return new RialtoClient(options, wires(options));
  }

  /** Holds the clock, because it cannot know when the network has done its part. */
  RialtoClient connectOverSockets(ClientOptions options) {
    hold();
    return new RialtoClient(
        options, new Wires(options, this, new NettyTransport(null), new SplittableRandom(1)));
  }
}
