package io.rialto.client.sdk;

import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.util.function.Consumer;

/**
 * Tries the addresses that nodes advertise before any call depends on them. Behind a port-forward
 * or NAT they lead nowhere, or to another cluster. Loop thread only.
 */
final class Routes {

  private final Wires wires;

  /** The leader that was tried last, and when. */
  private String tried = "";

  private long triedNanos;

  Routes(Wires wires) {
    this.wires = wires;
  }

  /**
   * A node has forwarded a call. The direct way only saves a hop, so it is taken once it is known
   * to work.
   *
   * @param leader empty if the node did not forward
   * @param follow run at once, later, or never
   */
  void forwarded(String follower, String leader, Runnable follow) {
    if (wires.ring().isVerified(leader)) {
      follow.run();
    } else if (Channels.isAddress(leader) && !wasTriedLately(leader)) {
      tried = leader;
      triedNanos = wires.now();
      askStatus(
          follower,
          own -> {
            if (own != null) {
              verify(own, leader, follow);
            }
          });
    }
  }

  private boolean wasTriedLately(String leader) {
    return leader.equals(tried)
        && wires.now() - triedNanos < ClientLimits.MEMBERS_ASKED_MILLIS * Wires.NANOS_PER_MILLI;
  }

  /**
   * Tells the ring whether the node at an address is of the cluster that named the address.
   *
   * @param whenVerified run if it is
   */
  void verify(NodeStatus own, String endpoint, Runnable whenVerified) {
    askStatus(
        endpoint,
        found -> {
          if (found == null) {
            return;
          }
          // A node that is starting names no incarnation yet, and is neither.
          if (!Incarnations.isSameCluster(own, found)) {
            wires.ring().foreign(endpoint);
          } else if (found.getClusterLife() == own.getClusterLife()) {
            wires.ring().verified(endpoint);
            whenVerified.run();
          }
        });
  }

  /**
   * Asks without a login: a status needs none, and an idle client must not try its password.
   *
   * @param whenDone given null if the node does not answer; not called once the client is closed
   */
  void askStatus(String endpoint, Consumer<NodeStatus> whenDone) {
    if (wires.isClosed()) {
      return;
    }
    UnaryCall.start(
        wires.channels().anonymousTo(endpoint),
        ClusterGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        wires.deadlineAfter(wires.pace().probe()),
        answer -> {
          if (!wires.isClosed()) {
            wires.loop().guarded(() -> whenDone.accept(answer.reply())).run();
          }
        });
  }
}
