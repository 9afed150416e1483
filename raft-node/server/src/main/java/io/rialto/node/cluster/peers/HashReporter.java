package io.rialto.node.cluster.peers;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.cluster.HashReportReply;
import io.rialto.proto.cluster.HashReportRequest;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.trading.Leader;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says what this node's state is after certain entries, to the leader, which puts it into the log.
 *
 * <p>Which entries follows from the entries themselves, so all nodes report the same ones: the
 * first at or above each thousandth, and the first after some seconds of log time. A lost report
 * does no harm: the next one tells the same, because a hash chain never forgets.
 */
public final class HashReporter {
  private static final Logger LOG = LoggerFactory.getLogger(HashReporter.class);

  private final ReplicatedMachine machine;
  private final Sequencer sequencer;
  private final Leaders leaders;
  private final NodeConnections connections;
  private long indexBefore = -1;
  private long logTimeBefore;

  public HashReporter(
      ReplicatedMachine machine,
      Sequencer sequencer,
      Leaders leaders,
      NodeConnections connections) {
    this.machine = machine;
    this.sequencer = sequencer;
    this.leaders = leaders;
    this.connections = connections;
  }

  /** The apply thread; does nothing but hand over. */
  public void applied(EntryResult result) {
    boolean due =
        indexBefore >= 0
            && (differ(indexBefore, result.index(), PeerLimits.HASH_REPORT_ENTRIES)
                || differ(logTimeBefore, result.logTimeMillis(), RaftLimits.HASH_REPORT_MILLIS));
    indexBefore = result.index();
    logTimeBefore = result.logTimeMillis();
    // Only voters' reports count. Every node compares its own hash with them.
    if (due && !leaders.isReadReplica()) {
      HashReport own =
          HashReport.newBuilder()
              .setNodeId(leaders.nodeId())
              .setLogIndex(result.index())
              .setHash(ByteString.copyFrom(result.hash()))
              .build();
      machine.reportsWith(own).forEach(this::report);
    }
  }

  private static boolean differ(long before, long now, long step) {
    return before / step != now / step;
  }

  private void report(HashReport report) {
    Optional<Leader> elsewhere = leaders.elsewhere();
    if (elsewhere.isEmpty()) {
      sequencer.report(report);
      return;
    }
    PeersGrpc.newStub(connections.peer(elsewhere.get().getNodeId()))
        .withDeadlineAfter(RaftLimits.HASH_REPORT_MILLIS, TimeUnit.MILLISECONDS)
        .reportHash(
            HashReportRequest.newBuilder()
                .setNodeId(report.getNodeId())
                .setLogIndex(report.getLogIndex())
                .setHash(report.getHash())
                .build(),
            new Unanswered());
  }

  /** The report comes back in the log, if it arrives. */
  private static final class Unanswered implements StreamObserver<HashReportReply> {
    @Override
    public void onNext(HashReportReply reply) {
      LOG.debug("hash reported");
    }

    @Override
    public void onError(Throwable failure) {
      LOG.debug("a hash could not be reported; the next one tells the same", failure);
    }

    @Override
    public void onCompleted() {
      LOG.debug("hash report done");
    }
  }
}
