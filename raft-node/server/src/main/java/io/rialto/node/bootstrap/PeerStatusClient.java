package io.rialto.node.bootstrap;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.bootstrap.MemberSurvey.Disk;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.QuorumProbe;
import io.rialto.node.ops.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other members, asked over their public ports for what every version answers. For one thread,
 * but closed by any.
 */
final class PeerStatusClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerStatusClient.class);

  private final Membership membership;
  private final Map<String, ManagedChannel> channels = new HashMap<>();

  PeerStatusClient(Membership membership, Transport transport) {
    this.membership = membership;
    for (Member other : membership.others()) {
      channels.put(other.id(), transport.to(other.service().toString()).directExecutor().build());
    }
  }

  /** What each of them says of its disk. */
  Map<String, Disk> disks() throws InterruptedException {
    Map<String, ListenableFuture<NodeStatus>> asked = new HashMap<>();
    channels.forEach(
        (id, channel) -> {
          // One that was not there a moment ago may be there now.
          channel.resetConnectBackoff();
          asked.put(
              id,
              ClusterGrpc.newFutureStub(channel)
                  .withDeadlineAfter(Limits.ROLL_CALL_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                  .status(StatusRequest.getDefaultInstance()));
        });
    Map<String, Disk> disks = new HashMap<>();
    for (Map.Entry<String, ListenableFuture<NodeStatus>> member : asked.entrySet()) {
      disks.put(member.getKey(), disk(member.getKey(), member.getValue()));
    }
    return disks;
  }

  private Disk disk(String id, ListenableFuture<NodeStatus> asked) throws InterruptedException {
    try {
      return disk(id, asked.get());
    } catch (ExecutionException noAnswer) {
      LOG.debug("{} does not say what it holds", id, noAnswer);
      return Disk.SILENT;
    }
  }

  private Disk disk(String id, NodeStatus status) {
    if (!status.getClusterId().equals(membership.clusterId()) || !status.getNodeId().equals(id)) {
      return Disk.STRANGE;
    }
    if (status.getMembersList().stream()
        .noneMatch(own -> own.getNodeId().equals(membership.nodeId()))) {
      return Disk.OTHERS_ONLY;
    }
    // Log indexes tell nothing here: after a crash, and as long as nobody leads, a node reports
    // neither what it has committed nor what it will apply again. But entries have terms.
    return status.getBlank() || status.getTerm() == 0 ? Disk.BLANK : Disk.HOLDS_DATA;
  }

  /**
   * Whether one of these members, or the leader that it passes the read on to, answers a strict
   * read.
   */
  boolean answerStrictRead(List<String> members) {
    return members.stream().anyMatch(this::answersStrictRead);
  }

  private boolean answersStrictRead(String id) {
    try {
      SummaryReply reply =
          TradingGrpc.newBlockingStub(channels.get(id))
              .withDeadlineAfter(Limits.ROLL_CALL_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .summary(QuorumProbe.REQUEST);
      return QuorumProbe.provesQuorum(reply.getCode());
    } catch (StatusRuntimeException noAnswer) {
      LOG.debug("{} did not answer a linearizable read", id, noAnswer);
      return false;
    }
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
