package io.rialto.client.sdk;

import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.shape.OrderTerms;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.function.Consumer;

/** Finds out whether a cluster understands {@link OrderTerms}, before any are sent to it. */
final class FormatProbe {
  /** What a command with such terms ends with, unsent, if it does not. */
  static final Reply REFUSAL =
      Reply.newBuilder()
          .setCode(ResultCode.UNAVAILABLE)
          .setMessage(OrderTerms.NEED_UPGRADE)
          .build();

  private FormatProbe() {}

  /** Asks until a node has the format, or the leader says that it has not. Any thread. */
  static void ask(
      Wires wires, long deadlineNanos, Consumer<RetryingCall.Ending<NodeStatus>> whenDone) {
    wires.call(
        ClusterGrpc.getStatusMethod(),
        StatusRequest::getDefaultInstance,
        FormatProbe::note,
        deadlineNanos,
        whenDone);
  }

  static boolean takesTerms(NodeStatus status) {
    return status.getRowForm() >= OrderTerms.FORMAT;
  }

  private static RetryingCall.RefusalNote note(NodeStatus status) {
    if (!status.getReady()) {
      return new RetryingCall.RefusalNote(
          ResultCode.UNAVAILABLE_VALUE, "the node is not ready", 0, "");
    }
    if (takesTerms(status) || status.getRole() == Role.LEADER) {
      return new RetryingCall.RefusalNote(ResultCode.OK_VALUE, "", 0, "");
    }
    // A follower may not have applied the upgrade yet.
    String leader =
        status.getMembersList().stream()
            .filter(member -> member.getNodeId().equals(status.getLeaderId()))
            .map(Member::getEndpoint)
            .findFirst()
            .orElse("");
    return new RetryingCall.RefusalNote(
        ResultCode.NOT_LEADER_VALUE, OrderTerms.NEED_UPGRADE, 0, leader);
  }
}
