package io.rialto.node.cluster.peers;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.member.Member;
import io.rialto.node.raft.jars.JarPeers;
import io.rialto.proto.cluster.JarReport;
import io.rialto.proto.cluster.JarReportRequest;
import io.rialto.proto.cluster.JarTakeover;
import io.rialto.proto.cluster.PeersGrpc;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other members about their jars, over their public ports. Thread-safe. */
public final class JarCalls implements JarPeers {
  /** How long it may take to fetch the jar that took over at a halting entry. */
  private static final long JAR_FETCH_MILLIS_MAX = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(JarCalls.class);

  private final String clusterId;
  private final NodeConnections connections;

  public JarCalls(String clusterId, NodeConnections connections) {
    this.clusterId = clusterId;
    this.connections = connections;
  }

  @Override
  public Map<Member, JarReport> ask(Collection<Member> members) throws InterruptedException {
    Map<Member, Future<JarReport>> asked = new LinkedHashMap<>();
    for (Member member : members) {
      asked.put(
          member,
          PeersGrpc.newFutureStub(channel(member))
              .withDeadlineAfter(BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .reportJar(JarReportRequest.getDefaultInstance()));
    }
    Map<Member, JarReport> reports = new LinkedHashMap<>();
    for (Map.Entry<Member, Future<JarReport>> one : asked.entrySet()) {
      try {
        JarReport report = one.getValue().get();
        if (report.getClusterId().equals(clusterId)
            && report.getNodeId().equals(one.getKey().id())) {
          reports.put(one.getKey(), report);
        }
      } catch (ExecutionException noAnswer) {
        LOG.debug("{} does not say which jar it has", one.getKey().id(), noAnswer);
      }
    }
    return reports;
  }

  @Override
  public byte[] fetch(Member member, long logIndex) throws IOException {
    try (ByteString.Output jar = ByteString.newOutput()) {
      var parts =
          PeersGrpc.newBlockingStub(channel(member))
              .withDeadlineAfter(JAR_FETCH_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .fetchTakeover(JarTakeover.newBuilder().setLogIndex(logIndex).build());
      while (parts.hasNext()) {
        parts.next().getContent().writeTo(jar);
      }
      return jar.toByteString().toByteArray();
    } catch (StatusRuntimeException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private ManagedChannel channel(Member member) {
    ManagedChannel channel = connections.peerAt(member.service().toString());
    channel.resetConnectBackoff();
    return channel;
  }
}
