package io.rialto.client.sdk;

import io.rialto.client.scripted.InMemoryNetwork;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.client.scripted.ScriptedNode;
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
    Wires wires = new Wires(options, clock, network::open, new SplittableRandom(1));
    // In place of a MemberWatch, whose timer would keep virtual time running.
    if (server instanceof ScriptedNode node) {
      wires.requestRetention().heard(node.status);
    }
    return new RialtoClient(options, wires);
  }
}
