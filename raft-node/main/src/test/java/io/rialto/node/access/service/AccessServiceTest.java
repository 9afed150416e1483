package io.rialto.node.access.service;

import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.SignUpRequest;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Log-ins as callers see them, at a node that is closed. In storage format 5, the first with users.
 */
@Tag("full")
class AccessServiceTest {

  private static final String PASSWORD = "correct horse battery";
  private static final TestClock CLOCK = new TestClock();
  private static TestNode node;
  private static String root;

  @BeforeAll
  static void closeTheCluster() {
    node = new TestNode("n1", new ConcurrentHashMap<>(), CLOCK, List.of());
    assertThat(node.execute(add("alice", 5)).getCode()).isEqualTo(ResultCode.OK);
    CloseRequest close = CloseRequest.newBuilder().setUser("root").setPassword(PASSWORD).build();
    assertThat(access("").close(close).getCode()).isEqualTo(ResultCode.OK);
    root = logIn("root", PASSWORD).getToken();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Metadata header(String token) {
    Metadata header = new Metadata();
    if (!token.isEmpty()) {
      header.put(Authentication.AUTHORIZATION, "Bearer " + token);
    }
    return header;
  }

  private static AccessGrpc.AccessBlockingStub access(String token) {
    return AccessGrpc.newBlockingStub(node.calls().getChannel())
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header(token)));
  }

  private static TradingGrpc.TradingBlockingStub trading(String token) {
    return node.calls().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header(token)));
  }

  private static LogInReply logIn(String user, String password) {
    return access("").logIn(LogInRequest.newBuilder().setUser(user).setPassword(password).build());
  }

  private static ResultCode addAs(String token, String user) {
    return trading(token)
        .execute(ExecuteRequest.newBuilder().setCommand(add(user, 1)).build())
        .getCode();
  }

  /** Makes a user whose password is the usual one, and logs in. */
  private static String user(String name, Role role) {
    PutUserRequest put =
        PutUserRequest.newBuilder().setUser(name).setIsNew(true).setRole(role).build();
    assertThat(access(root).putUser(put).getCode()).isEqualTo(ResultCode.OK);
    String code =
        access(root).makeCode(MakeCodeRequest.newBuilder().setUser(name).build()).getPasswordCode();
    AccessReply set =
        access("")
            .setPassword(
                SetPasswordRequest.newBuilder()
                    .setUser(name)
                    .setCode(code.toLowerCase(java.util.Locale.ROOT).replace("-", " "))
                    .setNewPassword(PASSWORD)
                    .build());
    assertThat(set.getCode()).as(set.getMessage()).isEqualTo(ResultCode.OK);
    return logIn(name, PASSWORD).getToken();
  }

  @Test
  void logInsAreCountedByWhetherTheyWereBelieved() {
    long accepted = node.ingress.access().logIns().proven();
    long refused = node.ingress.access().logIns().refused();

    assertThat(logIn("root", PASSWORD).getCode()).isEqualTo(ResultCode.OK);
    assertThat(logIn("nobody", PASSWORD).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);

    assertThat(node.ingress.access().logIns().proven()).isEqualTo(accepted + 1);
    assertThat(node.ingress.access().logIns().refused()).isEqualTo(refused + 1);
  }

  @Test
  void rightPasswordsThatFindTheNodeBusyAreNotCountedAsRefused() {
    user("fleet", Role.TRADER);
    long refused = node.ingress.access().logIns().refused();
    LogInRequest right = LogInRequest.newBuilder().setUser("fleet").setPassword(PASSWORD).build();
    AccessGrpc.AccessFutureStub fleet = AccessGrpc.newFutureStub(node.calls().getChannel());

    var replies = Stream.generate(() -> fleet.logIn(right)).limit(30).toList();

    assertThat(replies)
        .extracting(reply -> reply.get().getCode())
        .containsOnly(ResultCode.OK, ResultCode.OVERLOADED);
    assertThat(node.ingress.access().logIns().refused()).isEqualTo(refused);
  }

  @Test
  void withoutALogInNothingIsDoneNorRead() {
    assertThat(addAs("", "alice")).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(trading("").openSession(OpenSessionRequest.getDefaultInstance()).getCode())
        .isEqualTo(ResultCode.NOT_LOGGED_IN);
    SummaryReply read = trading("").summary(SummaryRequest.newBuilder().setUser("alice").build());
    assertThat(read.getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(read.hasSummary()).isFalse();
    assertThatThrownBy(
            () ->
                trading("").dumpLog(DumpLogRequest.getDefaultInstance()).forEachRemaining(c -> {}))
        .hasMessageContaining("UNAUTHENTICATED");
    assertThat(access("").whoAmI(WhoAmIRequest.getDefaultInstance()).getIsClosed()).isTrue();
  }

  @Test
  void noCallTakesAnOverlongNameIntoTheLog() {
    String name = "a".repeat(1_500_000);
    AccessGrpc.AccessBlockingStub anybody = access(root);

    assertThat(
            List.of(
                anybody.makeCode(MakeCodeRequest.newBuilder().setUser(name).build()).getCode(),
                anybody.putUser(PutUserRequest.newBuilder().setUser(name).build()).getCode(),
                anybody
                    .close(CloseRequest.newBuilder().setUser(name).setPassword(PASSWORD).build())
                    .getCode(),
                anybody
                    .setPassword(
                        SetPasswordRequest.newBuilder()
                            .setUser(name)
                            .setNewPassword(PASSWORD)
                            .build())
                    .getCode(),
                logIn(name, PASSWORD).getCode()))
        .containsOnly(ResultCode.INVALID_ARGUMENT);
  }

  @Test
  void aTraderActsForNobodyElseAndSeesNobodyElse() {
    String token = user("tom", Role.TRADER);

    assertThat(addAs(token, "tom")).isEqualTo(ResultCode.OK);
    assertThat(addAs(token, "alice")).isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(trading(token).summary(SummaryRequest.newBuilder().setUser("tom").build()).getCode())
        .isEqualTo(ResultCode.OK);
    assertThat(
            trading(token).summary(SummaryRequest.newBuilder().setUser("alice").build()).getCode())
        .isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(trading(token).summaries(SummariesRequest.getDefaultInstance()).next().getCode())
        .isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThatThrownBy(() -> access(token).listUsers(ListUsersRequest.getDefaultInstance()).next())
        .hasMessageContaining("PERMISSION_DENIED");
    assertThat(access(token).whoAmI(WhoAmIRequest.getDefaultInstance()).getUser()).isEqualTo("tom");
  }

  @Test
  void anAdministratorActsForEverybody() {
    assertThat(addAs(root, "alice")).isEqualTo(ResultCode.OK);
    List<String> users = new ArrayList<>();
    access(root)
        .listUsers(ListUsersRequest.getDefaultInstance())
        .forEachRemaining(entry -> users.add(entry.getUser()));
    assertThat(users).contains("root").isSorted();
    List<AccessEvent> events = new ArrayList<>();
    access(root)
        .readLog(ReadLogRequest.newBuilder().setLatest(1).build())
        .forEachRemaining(events::add);
    assertThat(events)
        .singleElement()
        .extracting(AccessEvent::getKind, AccessEvent::getActor, AccessEvent::getUser)
        .containsExactly(AccessEvent.Kind.COMMANDS, "root", "alice");
  }

  @Test
  void whoeverAsksWhileTheStateIsAwayIsToldToComeAgain() {
    node.machine.setAway(true);
    try {
      assertThat(logIn("root", PASSWORD).getCode()).isEqualTo(ResultCode.UNAVAILABLE);
      assertThat(access("").whoAmI(WhoAmIRequest.getDefaultInstance()).getCode())
          .isEqualTo(ResultCode.UNAVAILABLE);
      assertThat(addAs(root, "alice")).isEqualTo(ResultCode.UNAVAILABLE);
    } finally {
      node.machine.setAway(false);
    }
  }

  @Test
  void aWrongPasswordAndAnUnknownNameAreToldInTheSameWords() {
    LogInReply wrong = logIn("root", "not the password");
    LogInReply unknown = logIn("nobody", "not the password");

    assertThat(wrong.getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
    assertThat(unknown).isEqualTo(wrong);
    assertThat(wrong.getToken()).isEmpty();
  }

  @Test
  void whoeverGuessesWaitsLongerEachTimeAndKeepsNobodyOut() {
    user("gus", Role.TRADER);
    for (int wrong = 0; wrong < 6; wrong++) {
      LogInReply reply = logIn("gus", "a guess");
      if (reply.getCode() == ResultCode.OVERLOADED) {
        assertThat(reply.getRetryAfterMillis()).isPositive();
      } else {
        assertThat(reply.getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
      }
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> logIn("gus", PASSWORD).getCode() == ResultCode.OK);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> events(10),
            events ->
                events.stream()
                    .anyMatch(
                        event ->
                            event.getKind() == AccessEvent.Kind.REFUSED
                                && event.getUser().equals("gus")));
  }

  private static List<AccessEvent> events(int latest) {
    List<AccessEvent> events = new ArrayList<>();
    access(root)
        .readLog(ReadLogRequest.newBuilder().setLatest(latest).build())
        .forEachRemaining(events::add);
    return events;
  }

  @Test
  void aStreamEndsWithItsLogIn() {
    String token = user("sid", Role.TRADER);
    long session = trading(token).openSession(OpenSessionRequest.getDefaultInstance()).getSession();
    TestStream stream = new TestStream(trading(token).getChannel(), session);
    stream.send(1, 0, add("sid", 1));
    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.OK);

    access(token).logOut(LogOutRequest.getDefaultInstance());

    stream.send(2, 0, add("sid", 1));
    assertThat(stream.reply(2).getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
  }

  @Test
  void aTokenEndsWithTheLogOutAndWithANewPassword() {
    String first = user("una", Role.TRADER);
    String second = logIn("una", PASSWORD).getToken();
    assertThat(access(first).logOut(LogOutRequest.getDefaultInstance()).getCode())
        .isEqualTo(ResultCode.OK);
    assertThat(addAs(first, "una")).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(addAs(second, "una")).isEqualTo(ResultCode.OK);

    SetPasswordRequest change =
        SetPasswordRequest.newBuilder()
            .setUser("una")
            .setOldPassword(PASSWORD)
            .setNewPassword("another one, and longer")
            .build();
    assertThat(access("").setPassword(change).getCode()).isEqualTo(ResultCode.OK);

    assertThat(addAs(second, "una")).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(logIn("una", PASSWORD).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "rialto_", "rialto_AAAA", "rialto_!!!!", "Basic cm9vdDpyb290"})
  void whatIsNoTokenIsToldSo(String token) {
    Reply reply =
        trading(token).execute(ExecuteRequest.newBuilder().setCommand(add("alice", 1)).build());

    assertThat(reply.getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    assertThat(reply.getMessage()).contains("token is malformed");
  }

  @Test
  void aTokenOfAnotherLifeOfTheClusterIsToldSo() {
    Token token = Token.parse(root);
    Token foreign = new Token(token.life() + 1, 1, token.secret(), token.user());

    assertThat(
            trading(foreign.text())
                .execute(ExecuteRequest.newBuilder().setCommand(add("alice", 1)).build())
                .getMessage())
        .contains("recreated or restored");
  }

  @Test
  void aNodeThatHasNotCaughtUpDoesNotEndALoginOfAnIncarnationThatItMayYetReach() {
    Token token = Token.parse(root);
    String later = new Token(token.life() + 1, 1, token.secret(), token.user()).text();
    SummaryRequest stale =
        SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build();
    node.machine.setReplaying(true);
    try {
      assertThat(addAs(later, "alice")).isEqualTo(ResultCode.UNAVAILABLE);
      assertThat(trading(later).summary(stale).getCode()).isEqualTo(ResultCode.UNAVAILABLE);
      assertThat(access(later).whoAmI(WhoAmIRequest.getDefaultInstance()).getCode())
          .isEqualTo(ResultCode.UNAVAILABLE);
      assertThat(trading(root).summary(stale).getCode()).isEqualTo(ResultCode.OK);
    } finally {
      node.machine.setReplaying(false);
    }
  }

  @Test
  void passwordsHaveRulesAndSignUpHasToBeAllowed() {
    SignUpRequest.Builder signUp = SignUpRequest.newBuilder().setUser("vera");
    assertThat(access("").signUp(signUp.setPassword(PASSWORD).build()).getCode())
        .isEqualTo(ResultCode.PERMISSION_DENIED);

    SetAccessRequest allow =
        SetAccessRequest.newBuilder().setIsClosed(true).setAllowsSignUp(true).build();
    assertThat(access(root).setAccess(allow).getCode()).isEqualTo(ResultCode.OK);
    assertThat(access("").signUp(signUp.setPassword("short").build()).getCode())
        .isEqualTo(ResultCode.INVALID_ARGUMENT);
    assertThat(access("").signUp(signUp.setPassword("password1").build()).getMessage())
        .contains("commonest");
    assertThat(access("").signUp(signUp.setPassword("x".repeat(10_000)).build()).getCode())
        .isEqualTo(ResultCode.INVALID_ARGUMENT);
    assertThat(access("").signUp(signUp.setPassword(PASSWORD).build()).getCode())
        .isEqualTo(ResultCode.OK);
    assertThat(access("").signUp(signUp.setUser("alice").build()).getCode())
        .as("her money is hers")
        .isEqualTo(ResultCode.USER_EXISTS);
  }

  @Test
  void aRepeatedRequestGetsItsFirstReplyThoughNoPriceCanBeHad() {
    String xena = user("xena", Role.TRADER);
    assertThat(addAs(xena, "xena")).isEqualTo(ResultCode.OK);
    ExecuteRequest quote =
        ExecuteRequest.newBuilder()
            .setRequestId("x")
            .setCommand(TestNode.quote("xena", "XQ"))
            .build();
    Reply first = trading(xena).execute(quote);
    assertThat(first.getCode()).isEqualTo(ResultCode.OK);
    CLOCK.skip(61_000);
    node.proxy.fail(Status.UNAVAILABLE);
    try {
      Reply again = trading(xena).execute(quote);

      assertThat(again.getCode()).isEqualTo(ResultCode.OK);
      assertThat(again.getLogIndex()).isEqualTo(first.getLogIndex());
      assertThat(node.proxy.requestsFor("XQ")).isOne();
    } finally {
      node.proxy.fail(null);
    }
  }

  @Test
  void onALowDiskUsersStillLogInReadAndAreRevoked() {
    node.ingress.sequencer().gate(() -> "the disk is nearly full");
    try {
      String yuri = user("yuri", Role.VIEWER);
      SummaryRequest read = SummaryRequest.newBuilder().setUser("alice").build();
      assertThat(trading(yuri).summary(read).getCode()).isEqualTo(ResultCode.OK);
      assertThat(addAs(root, "alice")).isEqualTo(ResultCode.UNAVAILABLE);

      PutUserRequest disable =
          PutUserRequest.newBuilder().setUser("yuri").setIsDisabled(true).build();
      assertThat(access(root).putUser(disable).getCode()).isEqualTo(ResultCode.OK);

      assertThat(trading(yuri).summary(read).getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    } finally {
      node.ingress.sequencer().gate(() -> null);
    }
  }

  @Test
  void aGuessAtTheOldPasswordCountsAsARefusedLogin() {
    long before = node.ingress.access().logIns().refused();
    SetPasswordRequest guess =
        SetPasswordRequest.newBuilder()
            .setUser("zoe")
            .setOldPassword("a mere guess")
            .setNewPassword(PASSWORD)
            .build();

    assertThat(access("").setPassword(guess).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);

    assertThat(node.ingress.access().logIns().refused()).isEqualTo(before + 1);
  }

  @Test
  void whoWatchesSeesWhatTheyMayReadForAsLongAsTheyMay() {
    String william = user("william", Role.TRADER);
    WatchRequest himself = WatchRequest.newBuilder().addUsers("william").build();
    Iterator<WatchReply> own = trading(william).watch(himself);
    assertThat(own.next().getBeginsAnew()).isTrue();

    assertThatThrownBy(() -> trading(william).watch(WatchRequest.getDefaultInstance()).next())
        .hasMessageContaining("PERMISSION_DENIED: william may not read every account");
    assertThatThrownBy(() -> trading("").watch(himself).next())
        .hasMessageContaining("NOT_LOGGED_IN: authentication is required");

    PutUserRequest disable =
        PutUserRequest.newBuilder().setUser("william").setIsDisabled(true).build();
    assertThat(access(root).putUser(disable).getCode()).isEqualTo(ResultCode.OK);
    assertThatThrownBy(() -> own.forEachRemaining(reply -> {}))
        .hasMessageContaining("NOT_LOGGED_IN: that login or API key has ended");
  }

  @Test
  void aLoginIgnoresCaseAndTellsTheExactName() {
    user("Maria", Role.TRADER);

    LogInReply reply = logIn("mARIA", PASSWORD);

    assertThat(reply.getUser()).isEqualTo("Maria");
    assertThat(addAs(reply.getToken(), "Maria")).isEqualTo(ResultCode.OK);
    assertThat(addAs(reply.getToken(), "mARIA")).isEqualTo(ResultCode.PERMISSION_DENIED);
    assertThat(logIn("rnaria", PASSWORD).getCode()).isEqualTo(ResultCode.WRONG_PASSWORD);
    assertThat(
            access(root)
                .putUser(PutUserRequest.newBuilder().setUser("maria").setIsNew(true).build())
                .getCode())
        .as("no second user can compete for the login")
        .isEqualTo(ResultCode.USER_EXISTS);
  }
}
