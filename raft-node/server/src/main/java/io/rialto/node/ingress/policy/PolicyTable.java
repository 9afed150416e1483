package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.call.Policy.Audience.ADMINISTRATOR;
import static io.rialto.node.ingress.call.Policy.Audience.ANYONE;
import static io.rialto.node.ingress.call.Policy.Audience.NODE;
import static io.rialto.node.ingress.call.Policy.Audience.OPERATOR;
import static io.rialto.node.ingress.call.Policy.Audience.OWNER;
import static io.rialto.node.ingress.call.Policy.Audience.PUBLIC;
import static io.rialto.node.ingress.call.Policy.Audience.SIGN_UP;
import static io.rialto.node.ingress.call.Policy.Audience.USER;
import static io.rialto.node.ingress.call.Policy.Audience.VIEWER;
import static io.rialto.node.ingress.call.Policy.Route.BY_CONSISTENCY;
import static io.rialto.node.ingress.call.Policy.Route.LEADER;
import static io.rialto.node.ingress.call.Policy.Route.LOCAL;
import static io.rialto.node.ingress.call.Policy.Route.REPLICA;

import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.call.Policy;
import io.rialto.node.ingress.call.Policy.Audience;
import io.rialto.node.ingress.call.Policy.Route;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.trading.TradingGrpc;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The policy of every gRPC method of a node; docs/reference/limits.md shows it.
 *
 * <p>A caller's share of the reads adds up to less than {@link IngressLimits#READS_WAITING_MAX},
 * and that of dumps to less than {@link ReadLimits#SCANS_MAX}.
 */
final class PolicyTable {
  private static final int SMALL = 16 * 1024;
  private static final int MEDIUM = 64 * 1024;
  private static final int LARGE = TransportLimits.MESSAGE_BYTES_MAX;

  /** A backup names every file that it holds already. */
  private static final int FILE_LIST = TransportLimits.MESSAGE_BYTES_RECEIVED_MAX;

  private static final Map<String, Policy> ROWS = new LinkedHashMap<>();

  static {
    row(TradingGrpc.getOpenSessionMethod(), USER, LEADER, SMALL, 16_384, 1_024);
    row(TradingGrpc.getEndSessionMethod(), USER, LEADER, SMALL, 16_384, 1_024);
    row(TradingGrpc.getStreamMethod(), OWNER, LEADER, LARGE, 1_024, 384);
    row(TradingGrpc.getExecuteMethod(), OWNER, LEADER, LARGE, 65_536, 4_096);
    row(TradingGrpc.getResolveMethod(), USER, LEADER, SMALL, 65_536, 4_096);
    row(TradingGrpc.getSummaryMethod(), OWNER, BY_CONSISTENCY, SMALL, 4_096, 256);
    row(TradingGrpc.getSummariesMethod(), VIEWER, BY_CONSISTENCY, SMALL, 64, 2);
    row(TradingGrpc.getQueryMethod(), USER, BY_CONSISTENCY, MEDIUM + SMALL, 4_096, 256);
    row(TradingGrpc.getDumpLogMethod(), OWNER, REPLICA, SMALL, 64, 2);
    row(TradingGrpc.getWatchMethod(), OWNER, REPLICA, SMALL, 1_024, 384);

    row(TradingGrpc.getPriceHistoryMethod(), USER, REPLICA, SMALL, 1_024, 16);
    row(AccessGrpc.getLogInMethod(), ANYONE, LEADER, SMALL, 4_096, 32);
    row(AccessGrpc.getLogInWithCertificateMethod(), ANYONE, LOCAL, SMALL, 4_096, 32);
    row(AccessGrpc.getLogOutMethod(), ANYONE, LEADER, SMALL, 4_096, 256);
    row(AccessGrpc.getSetPasswordMethod(), ANYONE, LEADER, SMALL, 4_096, 32);
    row(AccessGrpc.getSignUpMethod(), SIGN_UP, LEADER, SMALL, 4_096, 32);
    row(AccessGrpc.getWhoAmIMethod(), ANYONE, LOCAL, SMALL, 4_096, 256);
    row(AccessGrpc.getPutUserMethod(), ADMINISTRATOR, LEADER, SMALL, 1_024);
    row(AccessGrpc.getMakeCodeMethod(), ADMINISTRATOR, LEADER, SMALL, 1_024);
    row(AccessGrpc.getSetAccessMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(AccessGrpc.getCloseMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(AccessGrpc.getListUsersMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(AccessGrpc.getReadLogMethod(), ADMINISTRATOR, LEADER, SMALL, 64);

    row(AccessGrpc.getSetTierMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(AccessGrpc.getListTiersMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(ApiKeysGrpc.getCreateKeyMethod(), USER, LEADER, SMALL, 256, 8);
    row(ApiKeysGrpc.getListKeysMethod(), USER, LEADER, SMALL, 256, 8);
    row(ApiKeysGrpc.getRevokeKeyMethod(), USER, LEADER, SMALL, 256, 8);

    row(InvitationsGrpc.getCreateInvitationMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(InvitationsGrpc.getListInvitationsMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(InvitationsGrpc.getRevokeInvitationMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(InvitationsGrpc.getAcceptInvitationMethod(), ANYONE, LEADER, SMALL, 256, 32);
    row(LoginLinksGrpc.getCreateLoginLinkMethod(), ADMINISTRATOR, LEADER, SMALL, 64);
    row(LoginLinksGrpc.getUseLoginLinkMethod(), ANYONE, LEADER, SMALL, 256, 32);
    row(RosterGrpc.getListStudentsMethod(), ADMINISTRATOR, LEADER, SMALL, 16);
    row(
        RosterGrpc.getPutStudentsMethod(),
        ADMINISTRATOR,
        LEADER,
        SequencerLimits.STUDENTS_BYTES_MAX,
        16);
    row(RosterGrpc.getMakeCardsMethod(), ADMINISTRATOR, LEADER, SMALL, 16);
    row(RosterGrpc.getRevokeCardsMethod(), ADMINISTRATOR, LEADER, SMALL, 16);
    row(ArchiveGrpc.getSetArchiveMethod(), ADMINISTRATOR, LEADER, SMALL, 2);
    row(ArchiveGrpc.getGetArchiveMethod(), OPERATOR, LEADER, SMALL, 64, 2);
    row(ArchiveGrpc.getVerifyArchiveMethod(), ADMINISTRATOR, LOCAL, SMALL, 1);
    row(ArchiveGrpc.getListArchiveMethod(), OPERATOR, LEADER, SMALL, 2);
    row(ArchiveGrpc.getDeclareLostMethod(), ADMINISTRATOR, LEADER, SMALL, 2);
    row(ArchiveGrpc.getSetRetentionMethod(), ADMINISTRATOR, LEADER, SMALL, 2);
    row(ArchiveGrpc.getReportArchiveMethod(), NODE, LOCAL, SMALL, 1_024);
    row(ClusterGrpc.getStatusMethod(), ANYONE, LOCAL, SMALL, 4_096, 256);
    row(ClusterGrpc.getGetSchemaMethod(), ANYONE, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getTransferLeadershipMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getTakeSnapshotMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getScrubMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getReserveRepairMethod(), NODE, LOCAL, SMALL, 64);
    row(ClusterGrpc.getUpgradeRowsMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getCompareSchemasMethod(), OPERATOR, LOCAL, SMALL, 8, 2);
    row(ClusterGrpc.getSetSymbolsMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getRewindTimeMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getRemoveMemberMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getMoveMemberMethod(), OPERATOR, LOCAL, SMALL, 64, 16);
    row(ClusterGrpc.getBackupMethod(), ADMINISTRATOR, LOCAL, FILE_LIST, 64);
    row(ClusterGrpc.getBackupTakenMethod(), ADMINISTRATOR, LOCAL, SMALL, 64);
    row(ClusterGrpc.getReadBackupMarksMethod(), NODE, LOCAL, SMALL, 64);

    row(PeersGrpc.getReportHashMethod(), NODE, LOCAL, MEDIUM, 1_024);
    row(PeersGrpc.getLoseLeaderMethod(), NODE, LOCAL, MEDIUM, 1_024);
    row(PeersGrpc.getReadClockMethod(), NODE, LOCAL, MEDIUM, 1_024);
    row(PeersGrpc.getHashPasswordMethod(), NODE, LOCAL, MEDIUM, 1_024);
    row(PeersGrpc.getReportJarMethod(), NODE, LOCAL, MEDIUM, 1_024);
    row(PeersGrpc.getFetchTakeoverMethod(), NODE, LOCAL, MEDIUM, 16);
    row(PeersGrpc.getBarrierMethod(), NODE, LOCAL, SMALL, 1_024);

    row(MembershipGrpc.getIntroduceMethod(), NODE, LOCAL, MEDIUM, 64);
    row(MembershipGrpc.getAnnounceFloorMethod(), NODE, LOCAL, SMALL, 64);
    row(MembershipGrpc.getTryWaysMethod(), NODE, LOCAL, MEDIUM, 64);
    row(MembershipGrpc.getJoinMethod(), NODE, LOCAL, MEDIUM, 64);
    row(MembershipGrpc.getJoinAsReadReplicaMethod(), NODE, LOCAL, MEDIUM, 64);

    row(BatchesGrpc.getRunMethod(), PUBLIC, LOCAL, MEDIUM, 4_096, 1_024);
    row(HealthGrpc.getCheckMethod(), PUBLIC, LOCAL, SMALL, 4_096, 256);
    row(HealthGrpc.getWatchMethod(), PUBLIC, LOCAL, SMALL, 4_096, 256);

    row(ServerReflectionGrpc.getServerReflectionInfoMethod(), PUBLIC, LOCAL, SMALL, 256, 16);
  }

  private PolicyTable() {}

  private static void row(
      MethodDescriptor<?, ?> method, Audience who, Route route, int bytes, int calls) {
    row(method, who, route, bytes, calls, calls);
  }

  private static void row(
      MethodDescriptor<?, ?> method, Audience who, Route route, int bytes, int calls, int each) {
    ROWS.put(method.getFullMethodName(), new Policy(who, route, bytes, calls, each));
  }

  /** Throws {@link IllegalStateException} for a method without a row. */
  static Policy of(MethodDescriptor<?, ?> method) {
    Policy policy = ROWS.get(method.getFullMethodName());
    if (policy == null) {
      throw new IllegalStateException(
          method.getFullMethodName() + " has no row in the policy table");
    }
    return policy;
  }

  /** By full method name. */
  static Map<String, Policy> rows() {
    return Collections.unmodifiableMap(ROWS);
  }
}
