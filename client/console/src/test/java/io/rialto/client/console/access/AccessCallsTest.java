package io.rialto.client.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.Refusals;
import io.rialto.client.console.web.PageCalls.Question;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Who may start and kill nodes from the page while nodes restart. */
@Timeout(60)
class AccessCallsTest {

  /** Stands for UNAVAILABLE, which the SDK would retry until its deadline. */
  private static final ResultCode NO_ANSWER = ResultCode.INVALID_ARGUMENT;

  private static final WhoAmIReply OPEN_BY_AN_OLDER_NODE = WhoAmIReply.getDefaultInstance();
  private static final WhoAmIReply OPEN = WhoAmIReply.newBuilder().setIsReplaying(false).build();
  private static final WhoAmIReply CLOSED = OPEN.toBuilder().setIsClosed(true).build();
  private static final WhoAmIReply ROOT =
      CLOSED.toBuilder().setUser("root").setRole(Role.ADMINISTRATOR).build();
  private static final WhoAmIReply SILENCE = WhoAmIReply.newBuilder().setCode(NO_ANSWER).build();
  private static final WhoAmIReply REPLAYING = SILENCE.toBuilder().setIsReplaying(true).build();

  private static final KnownBrowsers BROWSERS =
      new KnownBrowsers(text -> Integer.toHexString(text.hashCode()));

  @TempDir private Path folder;
  private ScriptedNode node;
  private Visitors visitors;
  private AccessCalls access;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    visitors = new Visitors(ClientOptions.of(List.of(node.endpoint())), ReadPreference.VOTERS);
    restartTheConsole();
  }

  private void restartTheConsole() {
    access = new AccessCalls(visitors, folder.resolve("marker"), false, new Refusals(), BROWSERS);
  }

  @AfterEach
  void stop() {
    visitors.close();
    node.close();
  }

  private void loseTheQuorum() {
    node.refusal = () -> ScriptedLog.refusal(NO_ANSWER);
  }

  private boolean administers(String token, WhoAmIReply told) {
    node.guard.who = told;
    return access.isAtLeast(Role.ADMINISTRATOR, token).exceptionally(unknown -> false).join();
  }

  @Test
  void aRestartedSecureClusterLetsInOnlyWhoWasAnAdministratorBefore() {
    assertThat(administers("root", ROOT)).isTrue();
    loseTheQuorum();
    for (WhoAmIReply told : List.of(OPEN_BY_AN_OLDER_NODE, OPEN, REPLAYING, SILENCE)) {
      assertThat(administers("", told)).as("%s", told).isFalse();
      assertThat(administers("root", told)).as("%s", told).isTrue();
    }
  }

  @Test
  void aConsoleThatStartsBesideANodeThatHasNotReplayedLetsNobodyIn() {
    loseTheQuorum();
    assertThat(administers("", OPEN_BY_AN_OLDER_NODE)).isFalse();
    assertThat(administers("", REPLAYING)).isFalse();
  }

  @Test
  void anOpenClusterCanBeRestartedWithoutAQuorum() {
    assertThat(administers("", OPEN_BY_AN_OLDER_NODE)).isTrue();
    loseTheQuorum();
    for (WhoAmIReply told : List.of(OPEN_BY_AN_OLDER_NODE, OPEN, SILENCE, REPLAYING)) {
      assertThat(administers("", told)).as("%s", told).isTrue();
    }
  }

  @Test
  void aConsoleThatStartsBesideTheSurvivorOfAnOpenClusterCanRestartIt() {
    loseTheQuorum();
    assertThat(administers("", OPEN)).isTrue();
  }

  @Test
  void whatVisitorsCouldDoBeforeTheClusterWasClosedIsForgotten() {
    assertThat(administers("", OPEN)).isTrue();
    assertThat(administers("root", ROOT)).isTrue();
    loseTheQuorum();
    assertThat(administers("", SILENCE)).isFalse();
  }

  @Test
  void aRestartedConsoleRemembersThatAuthenticationWasEnabled() {
    assertThat(administers("", CLOSED)).isFalse();
    loseTheQuorum();
    restartTheConsole();
    assertThat(administers("", OPEN)).isFalse();
  }

  @Test
  void aRestartedConsoleForgetsItOnceAQuorumHasDisabledIt() {
    assertThat(administers("", CLOSED)).isFalse();
    assertThat(administers("", OPEN)).isTrue();
    loseTheQuorum();
    restartTheConsole();
    assertThat(administers("", OPEN)).isTrue();
    assertThat(administers("a stale cookie", SILENCE)).isTrue();
  }

  @Test
  void aNewConsoleBelievesTheQuorumRatherThanALaggingFollower() {
    node.guard.password = "enabled";
    assertThat(administers("", OPEN)).isFalse();
  }

  @Test
  void aPartitionedFollowerDoesNotKeepTheConsoleOpen() {
    assertThat(administers("", OPEN)).isTrue();
    node.guard.password = "enabled";
    access.confirmOpen().join();
    assertThat(administers("", OPEN)).isFalse();
  }

  @Test
  void aProofThatIsOvertakenByTheEnablingOfAuthenticationIsVoid() {
    node.refusal =
        () -> {
          administers("root", ROOT);
          return null;
        };
    assertThat(administers("", OPEN)).isFalse();
  }

  @Test
  void aLaggingFollowerDoesNotReviveARevokedLogin() {
    assertThat(administers("root", ROOT)).isTrue();
    assertThat(administers("root", CLOSED)).isFalse();
    assertThat(administers("root", ROOT)).isFalse();
    assertThat(administers("root", SILENCE)).isFalse();
  }

  private String logIn(String address, String password) throws IOException {
    return logIn(address, "alice", password, "").path("name").asString();
  }

  private JsonNode logIn(String address, String user, String password, String device)
      throws IOException {
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("user", user)
            .put("device", device)
            .put("password", password);
    return access.all().get("log-in").answer(new Question(body, "", address)).join().body();
  }

  @Test
  void aGuesserIsStoppedAtTheConsoleAndTheOwnerComesIn() throws IOException {
    node.guard.password = "right";
    for (int i = 0; i < ConsoleLimits.ACCOUNT_FAILURES_MAX; i++) {
      assertThat(logIn("guesser", "wrong")).isEqualTo("WRONG_PASSWORD");
    }
    assertThat(logIn("guesser", "wrong")).isEqualTo("OVERLOADED");
    assertThat(node.guard.logIns).hasValue(ConsoleLimits.ACCOUNT_FAILURES_MAX);
    for (int i = 0; i <= ConsoleLimits.ACCOUNT_FAILURES_MAX; i++) {
      assertThat(logIn("owner", "right")).isEqualTo("OK");
    }
  }

  @Test
  void aClusterThatIsOpenedAgainLetsEverybodyIn() {
    assertThat(administers("", CLOSED)).isFalse();
    assertThat(administers("", OPEN)).isTrue();
  }

  @Test
  void aKnownBrowserGetsPastAClassmatesGuessesAndHasFewOfItsOwn() throws IOException {
    node.guard.password = "right";
    String own = logIn("home", "Alice", "right", "").path("device").asString();
    String classmates = logIn("school", "bob", "right", "").path("device").asString();
    for (int i = 0; i < ConsoleLimits.ACCOUNT_FAILURES_MAX; i++) {
      assertThat(logIn("school", "alice", "wrong", classmates).has("device")).isFalse();
    }

    assertThat(logIn("school", "alice", "right", classmates).toString()).contains("THROTTLED");
    String renewed = logIn("school", "alice", "right", own).path("device").asString();
    for (int i = 0; i < ConsoleLimits.ACCOUNT_FAILURES_MAX; i++) {
      assertThat(logIn("school", "alice", "wrong", renewed).toString()).contains("WRONG_PASSWORD");
    }
    assertThat(logIn("school", "ALICE", "wrong", own).toString()).contains("THROTTLED");
    assertThat(logIn("home", "alice", "right", own).has("device")).isTrue();
  }

  @Test
  void aDeviceTokenExpiresAndSurvivesNoChange() {
    String token = BROWSERS.issue("alice", 0);
    long endMillis = TimeUnit.DAYS.toMillis(ConsoleLimits.DEVICE_TOKEN_DAYS);
    assertThat(BROWSERS.isValid(token, "alice", endMillis)).isTrue();
    assertThat(BROWSERS.isValid(token, "alice", endMillis + 1)).isFalse();
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      int at = random.nextInt(token.length());
      String changed =
          new StringBuilder(token)
              .replace(
                  at,
                  at + random.nextInt(3),
                  Character.toString(random.nextInt(128)).repeat(random.nextInt(12)))
              .toString();
      assertThat(BROWSERS.isValid(changed, "alice", 0))
          .as(changed)
          .isEqualTo(changed.equals(token));
    }
  }
}
