package io.rialto.client.sdk;

import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.scripted.VirtualClock;
import java.util.List;
import java.util.SplittableRandom;

/** The SDK on virtual time. It stands in the SDK's package because that seam is not public API. */
public final class VirtualClient extends VirtualClock implements Scheduler {

  private VirtualClient() {}

  /** A client whose deadlines take no time, and that reaches the server in memory. */
  public static RialtoClient connect(ClientOptions options, InMemoryServer server) {
    VirtualClient clock = new VirtualClient();
    InMemoryNetwork network = new InMemoryNetwork(clock, List.of(server));
    return new RialtoClient(
        options, new Wires(options, clock, network::open, new SplittableRandom(1)));
  }
}
