package io.rialto.client.console.view;

import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Problem;
import io.rialto.proto.cluster.Role;
import java.util.List;

/**
 * What is known of one node.
 *
 * @param answers whether it still does
 * @param heardMillis when it answered last, in milliseconds since 1970; 0 if it never did
 * @param latest its last answer; empty if there is none
 * @param before the answer before that one, for how much happened in between
 * @param hashLogIndex the entry behind which it was asked for its hash
 * @param isForeign whether a node of another cluster answers at its address, which counts as
 *     silence
 */
public record NodeView(
    String id,
    String endpoint,
    boolean answers,
    long heardMillis,
    NodeStatus latest,
    NodeStatus before,
    long hashLogIndex,
    boolean isForeign) {

  static NodeView unheard(String id, String endpoint) {
    NodeStatus none = NodeStatus.getDefaultInstance();
    return new NodeView(id, endpoint, false, 0, none, none, 0, false);
  }

  NodeView silent() {
    return new NodeView(id, endpoint, false, heardMillis, latest, before, hashLogIndex, false);
  }

  NodeView foreign(long nowMillis) {
    NodeStatus none = NodeStatus.getDefaultInstance();
    return new NodeView(id, endpoint, false, nowMillis, none, none, 0, true);
  }

  NodeView answered(NodeStatus status, long nowMillis, long atLogIndex) {
    boolean isSameProcess = status.getProcessId() == latest.getProcessId();
    NodeStatus earlier = isSameProcess ? latest : status;
    return new NodeView(
        status.getNodeId(), endpoint, true, nowMillis, status, earlier, atLogIndex, false);
  }

  HostLoad load() {
    return HostLoad.between(before.getHost(), latest.getHost());
  }

  /** Whether it does its part now. */
  boolean serves() {
    return answers && latest.getReady();
  }

  /** None while it is silent, because its last answer may be outdated. */
  List<Problem> problems() {
    return answers ? latest.getProblemsList() : List.of();
  }

  boolean leads() {
    return serves() && latest.getRole() == Role.LEADER;
  }
}
