package io.rialto.node.cluster;

import com.google.protobuf.ByteString;
import io.rialto.metrics.Build;
import io.rialto.node.backup.service.BackupCalls;
import io.rialto.node.cluster.join.MemberProtos;
import io.rialto.node.cluster.move.MovedStart;
import io.rialto.node.cluster.peers.LeaderStability;
import io.rialto.node.health.Health;
import io.rialto.node.health.HostReader;
import io.rialto.node.health.Problem;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.apply.ApplyFigures;
import io.rialto.node.raft.apply.SnapshotFigures;
import io.rialto.node.raft.election.Succession;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.raft.server.RaftStatus;
import io.rialto.node.sequencer.AnswerFigures;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.ServiceFigures;
import io.rialto.proto.cluster.SuccessionFigures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/**
 * Gathers a node's status from its parts. Any thread.
 *
 * @param waits whom this node waits for, and what to do; null while there is nothing to do
 */
record StatusReport(
    RaftNode node,
    Membership membership,
    Transport transport,
    MovedStart movedStart,
    Supplier<String> waits,
    Supplier<Health> health,
    HostReader host) {
  private static final Build BUILD = Build.of(StatusReport.class);

  /** Fails while Ratis does not run. */
  NodeStatus whole(
      long hashAtIndex, Ingress ingress, LeaderStability stability, BackupCalls backups)
      throws IOException {
    RaftStatus raft = node.monitor().status();
    boolean isMember = membership.has(membership.nodeId());
    Leadership leadership = node.machine().leadership();
    Standing standing = node.machine().standing();
    AppliedMark applied = standing.applied();
    byte[] hashAt = hashAtIndex == 0 ? null : node.monitor().hashAt(hashAtIndex);
    NodeStatus.Builder status =
        self()
            .setGroupId(raft.groupId())
            .setRole(isMember ? role(raft.role()) : Role.FOLLOWER)
            .setReady(
                (isMember || membership.hasReadReplica(membership.nodeId()))
                    && node.monitor().ready()
                    && !standing.isOutdated())
            .setLifeCycle(raft.lifeCycle())
            .setTerm(leadership.term())
            .setLeaderId(leadership.leaderId() == null ? "" : leadership.leaderId())
            .setLeaderStableMillis(stability.millis(leadership))
            .setAppliedLogIndex(applied.index())
            .setLogTimeMillis(applied.logTimeMillis())
            .setSteadyTimeMillis(standing.steadyMillis())
            .setHash(ByteString.copyFrom(applied.hash()))
            .setCommitLogIndex(Math.max(0, raft.commitIndex()))
            .setSnapshotLogIndex(raft.snapshotIndex())
            .setLogTail(raft.tail())
            .setRowForm(standing.rowForm())
            .setRequestIdRetentionMillis(standing.requestRetentionMillis())
            .setNewestRowForm(TargetFormat.of(standing.rowForm()))
            .setClusterLife(standing.clusterLife())
            .setBlank(node.monitor().isBlank())
            .setSnapshots(figures(node.monitor().snapshotFigures()))
            .setService(figures(ingress.sequencer().answered(), node.monitor().applyFigures()))
            .setBackups(backups.figures())
            .addAllUnheardMembers(ingress.peers().clocks().unheard());
    raft.vote().ifPresent(status::setVote);
    ingress.adapter().describe(standing, status);
    Succession succession = node.monitor().succession();
    if (!succession.equals(Succession.NONE)) {
      status.setSuccession(figures(succession));
    }
    if (hashAt != null) {
      status.setHashAt(ByteString.copyFrom(hashAt));
    }
    return status.build();
  }

  /** What can be said whether Ratis runs or not. */
  NodeStatus.Builder self() {
    String reason = waits.get();
    Health now = health.get();
    NodeStatus.Builder self =
        NodeStatus.newBuilder()
            .setClusterId(membership.clusterId())
            .setIncarnation(membership.cluster().incarnation())
            .setNodeId(membership.nodeId())
            .setUptimeMillis(ManagementFactory.getRuntimeMXBean().getUptime())
            .setProcessId(ProcessHandle.current().pid())
            .setVersion(BUILD.version() == null ? "development" : BUILD.version())
            .setCommit(BUILD.commit())
            .setHost(host.read())
            .setAdvertised(membership.self().toProto())
            .addAllMoves(membership.moves().all())
            .setRenumbering(movedStart.isRenumbering())
            .setOverridesMoves(membership.moves().areOverridden())
            .addAllPeerLinks(node.peerLinks())
            .addAllRefusedPeers(RefusedPeers.of(transport, membership))
            .addAllNotReadyReasons(now.notLive())
            .addAllNotReadyReasons(now.notReady())
            .setWaits(reason == null ? "" : reason);
    for (Problem problem : node.monitor().problems().current()) {
      self.addProblemsBuilder().setCause(problem.cause().label()).setDetail(problem.detail());
    }
    return self.addAllMembers(MemberProtos.of(membership.members()))
        .addAllListeners(MemberProtos.of(membership.listeners()))
        .addAllReadReplicas(MemberProtos.of(membership.readReplicas()))
        .setReadReplica(membership.isReadReplica());
  }

  private static io.rialto.proto.cluster.SnapshotFigures figures(SnapshotFigures figures) {
    return io.rialto.proto.cluster.SnapshotFigures.newBuilder()
        .setTaken(figures.taken())
        .setApplyPauseMillisLast(figures.applyPauseMillisLast())
        .setApplyPauseMillisMax(figures.applyPauseMillisMax())
        .setBytes(figures.bytes())
        .setInstalled(figures.installed())
        .setInstallMillisLast(figures.installMillisLast())
        .setOpenedLogIndex(figures.openedIndex())
        .setOpenMillis(figures.openMillis())
        .build();
  }

  private static ServiceFigures figures(AnswerFigures answered, ApplyFigures applied) {
    return ServiceFigures.newBuilder()
        .setAnswered(answered.operations())
        .setAnswerMicros(answered.micros())
        .setPriceWaitMicros(answered.priceWaitMicros())
        .addAllAnswersByTime(answered.byTime())
        .setEntriesApplied(applied.entries())
        .setOperationsApplied(applied.operations())
        .setApplyMicros(applied.micros())
        .build();
  }

  private static SuccessionFigures figures(Succession succession) {
    return SuccessionFigures.newBuilder()
        .setLostMillis(succession.lostMillis())
        .setElectedMillis(succession.electedMillis())
        .setReadyMillis(succession.readyMillis())
        .setAppliedMillis(succession.appliedMillis())
        .build();
  }

  private static Role role(String name) {
    return switch (name) {
      case "LEADER" -> Role.LEADER;
      case "CANDIDATE" -> Role.CANDIDATE;
      case "FOLLOWER" -> Role.FOLLOWER;
      default -> Role.ROLE_UNSPECIFIED;
    };
  }
}
