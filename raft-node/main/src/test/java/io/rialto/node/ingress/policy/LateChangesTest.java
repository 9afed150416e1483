package io.rialto.node.ingress.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.call.Policy;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.CreateInvitationRequest;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.CreateLoginLinkRequest;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.ListTiersRequest;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.RevokeInvitationRequest;
import io.rialto.proto.access.RevokeKeyRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.LogRange;
import io.rialto.proto.archive.RetentionPolicy;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.roster.MakeCardsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RevokeCardsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.roster.StudentChange;
import io.rialto.proto.shape.AdministrativeChanges;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A late or second copy of an administrative change undoes nothing. */
class LateChangesTest {

  /** They change nothing. */
  private static final Set<String> READS =
      Set.of(
          "WhoAmI",
          "ListKeys",
          "ListInvitations",
          "ListStudents",
          "Status",
          "CompareSchemas",
          "GetSchema");

  /** No later call reverses what they do, or they do it to one node and not to the state. */
  private static final Set<String> UNDO_NOTHING =
      Set.of(
          "LogOut",
          "SignUp",
          "AcceptInvitation",
          "UseLoginLink",
          "UpgradeRows",
          "SetSymbols",
          "RewindTime",
          "TransferLeadership",
          "TakeSnapshot",
          "Scrub",
          "BackupTaken");

  /** They have {@code seen_log_index}: see {@code MemberMovesTest}. */
  private static final Set<String> MEMBERSHIP = Set.of("MoveMember", "RemoveMember");

  /** It needs TLS, and shares all but the proof with LogIn. */
  private static final String BY_CERTIFICATE = "LogInWithCertificate";

  private static final TierLimits STRICT = TierLimits.newBuilder().setBurst(1).build();
  private static final TierLimits GENEROUS = TierLimits.newBuilder().setBurst(99).build();

  private TestNode node;

  private record Change<Q, R extends Message>(MethodDescriptor<Q, R> method, Q request) {
    R send(Channel caller, String id) {
      return send(caller, id, Long.toString(System.currentTimeMillis()));
    }

    R send(Channel caller, String id, String sentMillis) {
      Metadata headers = new Metadata();
      headers.put(AdministrativeChanges.REQUEST_ID, id);
      headers.put(AdministrativeChanges.SENT_MILLIS, sentMillis);
      return ClientCalls.blockingUnaryCall(
          ClientInterceptors.intercept(caller, MetadataUtils.newAttachHeadersInterceptor(headers)),
          method,
          CallOptions.DEFAULT.withDeadlineAfter(TestNode.PATIENCE),
          request);
    }
  }

  private void start(int format) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, TestNode.logOf(format));
    node.awaitServing();
  }

  @AfterEach
  void stop() {
    if (node != null) {
      node.close();
      assertThat(node.halts).isEmpty();
    }
  }

  private static List<Change<?, ?>> changes(String invitation) {
    return List.of(
        new Change<>(
            AccessGrpc.getLogInMethod(),
            LogInRequest.newBuilder().setUser("root").setPassword(Callers.PASSWORD).build()),
        new Change<>(
            AccessGrpc.getPutUserMethod(),
            PutUserRequest.newBuilder().setUser("ann").setIsNew(true).build()),
        new Change<>(
            AccessGrpc.getMakeCodeMethod(), MakeCodeRequest.newBuilder().setUser("ann").build()),
        new Change<>(
            AccessGrpc.getCloseMethod(),
            CloseRequest.newBuilder().setUser("boss").setPassword(Callers.PASSWORD).build()),
        new Change<>(
            AccessGrpc.getSetAccessMethod(),
            SetAccessRequest.newBuilder().setIsClosed(true).setAllowsSignUp(true).build()),
        tier(STRICT),
        new Change<>(
            ApiKeysGrpc.getCreateKeyMethod(),
            CreateKeyRequest.newBuilder().setName("bot").setScope("read").build()),
        new Change<>(
            ApiKeysGrpc.getRevokeKeyMethod(), RevokeKeyRequest.newBuilder().setName("bot").build()),
        new Change<>(InvitationsGrpc.getCreateInvitationMethod(), invitation()),
        new Change<>(
            InvitationsGrpc.getRevokeInvitationMethod(),
            RevokeInvitationRequest.newBuilder().setId(invitation).build()),
        new Change<>(
            LoginLinksGrpc.getCreateLoginLinkMethod(), CreateLoginLinkRequest.getDefaultInstance()),
        new Change<>(
            RosterGrpc.getPutStudentsMethod(),
            PutStudentsRequest.newBuilder()
                .addChanges(StudentChange.newBuilder().setUser("otter42").setIsNew(true))
                .build()),
        new Change<>(
            RosterGrpc.getMakeCardsMethod(),
            MakeCardsRequest.newBuilder().addUsers("otter42").build()),
        new Change<>(
            RosterGrpc.getRevokeCardsMethod(),
            RevokeCardsRequest.newBuilder().addUsers("otter42").build()),
        new Change<>(ArchiveGrpc.getSetArchiveMethod(), ArchivePolicy.getDefaultInstance()),
        new Change<>(
            ArchiveGrpc.getDeclareLostMethod(),
            LogRange.newBuilder().setFirstLogIndex(1).setLastLogIndex(2).build()),
        new Change<>(
            ArchiveGrpc.getSetRetentionMethod(),
            RetentionPolicy.newBuilder().setPeriodMillis(86_400_000).build()));
  }

  private static CreateInvitationRequest invitation() {
    return CreateInvitationRequest.newBuilder()
        .setSeats(1)
        .setLifeMillis(3_600_000)
        .setGroup("3a")
        .build();
  }

  private static Change<TierLimits, AccessReply> tier(TierLimits limits) {
    return new Change<>(AccessGrpc.getSetTierMethod(), limits);
  }

  private static Change<SetPasswordRequest, AccessReply> password(String from, String to) {
    return new Change<>(
        AccessGrpc.getSetPasswordMethod(),
        SetPasswordRequest.newBuilder()
            .setUser("root")
            .setOldPassword(from)
            .setNewPassword(to)
            .build());
  }

  private static Object field(Message reply, String name) {
    return reply.getField(reply.getDescriptorForType().findFieldByName(name));
  }

  private static void assertRepeats(AccessReply again, AccessReply first) {
    assertThat(again.getCode()).isEqualTo(first.getCode());
    assertThat(again.getLogIndex()).isEqualTo(first.getLogIndex());
    assertThat(again.getDuplicate()).isTrue();
    assertThat(first.getDuplicate()).isFalse();
  }

  private static int accessEvents(Channel root) {
    return Iterators.size(Callers.access(root).readLog(ReadLogRequest.getDefaultInstance()));
  }

  private int burst() {
    return Callers.access(node.channel)
        .listTiers(ListTiersRequest.getDefaultInstance())
        .next()
        .getBurst();
  }

  /** Give a new change a row in {@link AdministrativeChanges}, and a sample in {@link #changes}. */
  @Test
  void everyMethodForUsersIsProtectedOrCanUndoNothing() {
    List<String> accountedFor = new ArrayList<>(List.of(BY_CERTIFICATE, "SetPassword"));
    Stream.of(READS, UNDO_NOTHING, MEMBERSHIP).forEach(accountedFor::addAll);
    changes("").forEach(change -> accountedFor.add(change.method().getBareMethodName()));

    assertThat(PolicyTableTest.methods())
        .filteredOn(method -> method.getFile().getPackage().startsWith("rialto."))
        .filteredOn(method -> !method.getService().getName().equals("Trading"))
        .filteredOn(method -> !method.isServerStreaming())
        .filteredOn(
            method ->
                PolicyTable.rows().get(PolicyTableTest.fullName(method)).audience()
                    != Policy.Audience.NODE)
        .map(method -> method.getName())
        .containsExactlyInAnyOrderElementsOf(accountedFor);
  }

  @Test
  void aSecondCopyOfEveryChangeGetsTheFirstReplyButNoSecretAndChangesNothing() {
    start(11);
    Channel root = new Callers(node.channel).root;
    String invitation =
        InvitationsGrpc.newBlockingStub(root)
            .createInvitation(invitation())
            .getInvitation()
            .getId();
    List<Change<?, ?>> changes = changes(invitation);
    List<Message> first = new ArrayList<>();
    changes.forEach(change -> first.add(change.send(root, change.method().getBareMethodName())));
    int events = accessEvents(root);

    for (int i = 0; i < changes.size(); i++) {
      MethodDescriptor<?, ?> method = changes.get(i).method();
      Message again = changes.get(i).send(root, method.getBareMethodName());
      if (AdministrativeChanges.of(method).orElseThrow().losesSecret()) {
        assertThat(field(again, "code")).as(method.getBareMethodName()).hasToString("SECRET_LOST");
      } else if (again instanceof AccessReply repeated) {
        assertRepeats(repeated, (AccessReply) first.get(i));
      } else {
        assertThat(again).as(method.getBareMethodName()).isEqualTo(first.get(i));
      }
      assertThat(field(again, "cluster_time_millis")).isEqualTo(0L);
    }
    assertThat(accessEvents(root)).isEqualTo(events);
    assertThat(first)
        .map(reply -> field(reply, "code").toString())
        .filteredOn(code -> !code.equals("OK"))
        .as("only DeclareLost has nothing to do")
        .hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void aFirstAttemptThatArrivesAfterItsRetryAndALaterChangeUndoesNothing() {
    start(11);
    AccessReply retry = tier(STRICT).send(node.channel, "first");
    tier(GENEROUS).send(node.channel, "later");

    assertRepeats(tier(STRICT).send(node.channel, "first"), retry);
    assertThat(tier(STRICT).send(node.channel, "later").getCode())
        .isEqualTo(ResultCode.SEQUENCE_REUSED);
    assertThat(burst()).isEqualTo(99);
  }

  @Test
  void anAdministratorsRepeatOfAChangeFromBeforeAuthenticationUndoesNothing() {
    start(11);
    AccessReply first = tier(STRICT).send(node.channel, "setup");
    tier(GENEROUS).send(node.channel, "later");
    Channel root = new Callers(node.channel).root;

    assertRepeats(tier(STRICT).send(root, "setup"), first);
    assertThat(tier(STRICT).send(root, "later").getDuplicate()).as("another change").isFalse();
  }

  @Test
  void aFollowerPassesTheIdAndTheTimestampOn() {
    Map<String, String> endpoints = new ConcurrentHashMap<>();
    node = new TestNode("n1", endpoints, NodeClock.SYSTEM, TestNode.logOf(11));
    node.awaitServing();
    try (TestNode follower = new TestNode("n2", endpoints)) {
      follower.machine.elect("n1", false);
      tier(STRICT).send(follower.channel, "first");
      tier(GENEROUS).send(node.channel, "later");

      assertThat(tier(STRICT).send(follower.channel, "first").getCode()).isEqualTo(ResultCode.OK);
      assertThat(tier(STRICT).send(follower.channel, "old", "1").getClusterTimeMillis())
          .isPositive();
      assertThat(burst()).isEqualTo(99);
    }
  }

  @Test
  void aLateCopyOfARejectedRevocationEndsNoNewerKey() {
    start(11);
    Channel root = new Callers(node.channel).root;
    var revoke =
        new Change<>(
            ApiKeysGrpc.getRevokeKeyMethod(), RevokeKeyRequest.newBuilder().setName("bot").build());
    assertThat(revoke.send(root, "revoke").getReason()).isEqualTo("UNKNOWN_KEY");
    ApiKeysGrpc.newBlockingStub(root)
        .createKey(CreateKeyRequest.newBuilder().setName("bot").setScope("read").build());

    assertThat(revoke.send(root, "revoke").getReason()).isEqualTo("UNKNOWN_KEY");
  }

  @Test
  void aLateCopySetsNoPasswordAgainAndNoDigestDependsOnOne() {
    start(11);
    Callers callers = new Callers(node.channel);
    String other = "another long password";
    password(Callers.PASSWORD, other).send(node.channel, "there");
    password(other, Callers.PASSWORD).send(node.channel, "back");

    assertThat(password(Callers.PASSWORD, other).send(node.channel, "there").getCode())
        .isEqualTo(ResultCode.SEQUENCE_REUSED);
    assertThat(callers.token("root")).isNotEmpty();
    assertThat(
            logged()
                .filter(LoggedOperation::hasChangeId)
                .map(each -> each.getChangeId().getDigest())
                .distinct())
        .hasSize(1);
  }

  private Stream<LoggedOperation> logged() {
    return node.machine.log().stream().flatMap(entry -> entry.getOperationsList().stream());
  }

  @Test
  void usersDoNotShareIds() {
    start(11);
    Callers callers = new Callers(node.channel);
    Channel boss = callers.user("boss", Role.ADMINISTRATOR);

    assertThat(List.of(tier(STRICT).send(callers.root, "id"), tier(GENEROUS).send(boss, "id")))
        .map(AccessReply::getCode)
        .containsOnly(ResultCode.OK);
  }

  @Test
  void anAttemptThatWasHeldUpOrHasBadHeadersStaysOutOfTheLog() {
    start(11);
    long now = System.currentTimeMillis();
    AccessReply late = tier(STRICT).send(node.channel, "id", Long.toString(now - 26_000));

    assertThat(late.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(late.getClusterTimeMillis()).isGreaterThanOrEqualTo(now);
    assertThat(
            List.of(
                tier(STRICT).send(node.channel, "x".repeat(65)),
                tier(STRICT).send(node.channel, "id", "-1"),
                tier(STRICT).send(node.channel, "id", "9".repeat(19))))
        .map(AccessReply::getCode)
        .containsOnly(ResultCode.INVALID_ARGUMENT);
    assertThat(logged()).noneMatch(LoggedOperation::hasSetTier);
  }

  @Test
  void format10TakesTheChangeAndLogsNothingThatItsReleaseDoesNotKnow() {
    start(10);

    assertThat(tier(STRICT).send(node.channel, "id").getCode()).isEqualTo(ResultCode.OK);
    assertThat(logged())
        .anyMatch(LoggedOperation::hasSetTier)
        .noneMatch(LoggedOperation::hasChangeId);
  }

  @Test
  void theSdkReplacesALostCodeOnlyIfTheIdIsNew() {
    start(11);
    try (AccessClient client = AccessClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      client.call(
          AccessGrpc.getPutUserMethod(),
          PutUserRequest.newBuilder().setUser("ann").setIsNew(true).build());
      MakeCodeRequest request = MakeCodeRequest.newBuilder().setUser("ann").build();
      new Change<>(AccessGrpc.getMakeCodeMethod(), request).send(node.channel, "lost");

      MakeCodeReply repeated =
          client.withRequestId("lost").call(AccessGrpc.getMakeCodeMethod(), request);
      MakeCodeReply replaced =
          client.withNewRequestId("lost").call(AccessGrpc.getMakeCodeMethod(), request);

      assertThat(repeated.getCode()).isEqualTo(ResultCode.SECRET_LOST);
      assertThat(repeated.getPasswordCode()).isEmpty();
      SetPasswordRequest set =
          SetPasswordRequest.newBuilder()
              .setUser("ann")
              .setCode(replaced.getPasswordCode())
              .setNewPassword(Callers.PASSWORD)
              .build();
      assertThat(client.call(AccessGrpc.getSetPasswordMethod(), set).getCode())
          .isEqualTo(ResultCode.OK);
    }
  }
}
