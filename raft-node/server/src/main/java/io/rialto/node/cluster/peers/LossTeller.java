package io.rialto.node.cluster.peers;

import io.grpc.stub.StreamObserver;
import io.rialto.node.raft.LeaderLoss;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.sequencer.Leaders;
import io.rialto.proto.cluster.LeaderLossReply;
import io.rialto.proto.cluster.LeaderLossRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the other nodes that this one has lost its leader. Thread-safe. */
public final class LossTeller {
  private static final Logger LOG = LoggerFactory.getLogger(LossTeller.class);

  private final Leaders leaders;
  private final NodeConnections connections;

  public LossTeller(Leaders leaders, NodeConnections connections) {
    this.leaders = leaders;
    this.connections = connections;
  }

  /** Returns at once; whom it does not reach, it does not reach. */
  public void tell(LeaderLoss loss) {
    LeaderLossRequest request =
        LeaderLossRequest.newBuilder()
            .setNodeId(loss.nodeId())
            .setLeaderId(loss.leaderId())
            .setTerm(loss.term())
            .setLastTerm(loss.lastTerm())
            .setLastLogIndex(loss.lastIndex())
            .setAppliedLogIndex(loss.appliedIndex())
            .build();
    for (String other : leaders.others()) {
      if (!other.equals(loss.leaderId())) {
        connections.reconnect(other);
        PeersGrpc.newStub(connections.peer(other))
            .withDeadlineAfter(RaftLimits.LEADER_LOSS_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .loseLeader(request, new Told(other));
      }
    }
  }

  private record Told(String other) implements StreamObserver<LeaderLossReply> {
    @Override
    public void onNext(LeaderLossReply reply) {}

    @Override
    public void onError(Throwable failure) {
      LOG.debug("{} could not be told that the leader is lost", other, failure);
    }

    @Override
    public void onCompleted() {}
  }
}
