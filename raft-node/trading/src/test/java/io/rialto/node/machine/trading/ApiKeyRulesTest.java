package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.machine.chassis.AccessEvent;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ApiKey;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.LogIn;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.rows.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ApiKeyRulesTest {
  private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();
  private final TradingFloor floor = new TradingFloor();

  private void begin(int format) {
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    floor.apply(new Entry(1, 1, life, format, null, "n1", floor.now(), List.of(), List.of()));
    floor.apply(new Operation.PutUser("root", true, Role.ADMINISTRATOR, null, null));
    floor.apply(new Operation.PutUser("alice", true, Role.VIEWER, null, null));
  }

  private long version(String user) {
    return AccessReader.user(floor.state, user).version();
  }

  private Reply by(String user, Operation operation) {
    return floor.apply(new Operation.ByUser(user, version(user), operation)).reply();
  }

  private Reply create(String name, String secret) {
    return by("alice", new Operation.CreateKey("alice", new ApiKey(name, true), secret));
  }

  private void logIn(String secret) {
    floor.apply(new Operation.LogIn("alice", version("alice"), secret, YEAR_MILLIS));
  }

  private boolean isValid(String secret) {
    return AccessReader.loggedIn(floor.state, "alice", secret, floor.now()) != null;
  }

  private List<LogIn> keys() {
    return AccessReader.apiKeys(floor.state, AccessReader.user(floor.state, "alice"), floor.now());
  }

  @Test
  void aNameIsTakenUntilItIsRevokedAndBothAreAudited() {
    begin(7);
    long index = create("bot", "first").index();

    assertThat(create("bot", "second").body()).isEqualTo(ApiKey.Rejection.KEY_EXISTS);
    assertThat(by("alice", new Operation.RevokeKey("alice", "Bot")).body())
        .isEqualTo(ApiKey.Rejection.UNKNOWN_KEY);
    assertThat(isValid("first")).isTrue();
    by("root", new Operation.RevokeKey("alice", "bot"));
    create("bot", "third");

    assertThat(List.of("first", "second", "third")).filteredOn(this::isValid).containsOnly("third");
    List<AccessEvent> events = new ArrayList<>();
    AccessReader.events(floor.state, index, events::add);
    assertThat(events)
        .extracting(AccessEvent::actor, AccessEvent::user, AccessEvent::detail)
        .containsExactly(
            tuple("alice", "alice", "API key bot created, scope trade"),
            tuple("root", "alice", "API key bot revoked"),
            tuple("alice", "alice", "API key bot created, scope trade"));
  }

  @Test
  void nobodyCreatesAnotherUsersKeyAndOnlyAdministratorsRevokeOne() {
    begin(7);
    Operation create = new Operation.CreateKey("alice", new ApiKey("bot", true), "secret");

    assertThat(
            List.of(
                by("root", create),
                floor.apply(create).reply(),
                by("alice", new Operation.RevokeKey("root", "bot"))))
        .extracting(Reply::outcome)
        .containsOnly(Outcome.PERMISSION_DENIED);
  }

  static List<Operation> changes() {
    return List.of(
        new Operation.PutUser("alice", false, Role.TRADER, null, null),
        new Operation.PutUser("alice", false, Role.ADMINISTRATOR, null, null),
        new Operation.PutUser("alice", false, null, null, true),
        new Operation.SetPassword("alice", 2, "hash"));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aChangeOfTheUserEndsItsKeysEvenIfItIsUndone(Operation change) {
    begin(7);
    create("bot", "old");
    floor.apply(new Operation.PutUser("alice", false, null, true, null));
    assertThat(isValid("old")).as("a new tier keeps it").isTrue();

    assertThat(floor.apply(change).reply().outcome()).isEqualTo(Outcome.OK);
    floor.apply(new Operation.PutUser("alice", false, Role.VIEWER, null, false));

    assertThat(isValid("old")).isFalse();
    assertThat(keys()).isEmpty();
    logIn("login");
    assertThat(floor.state.count(Table.LOG_INS)).isEqualTo(1);
    assertThat(create("bot", "new").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void keysAndLoginsHaveSeparateLimits() {
    begin(7);
    for (int i = 0; i < ChassisLimits.USER_API_KEYS_MAX; i++) {
      create("k" + i, "k" + i);
    }
    for (int i = 0; i <= ChassisLimits.FLEET_LOG_INS_MAX; i++) {
      logIn("t" + i);
    }

    assertThat(create("more", "more").body()).isEqualTo(ApiKey.Rejection.KEY_LIMIT);
    assertThat(keys()).hasSize(ChassisLimits.USER_API_KEYS_MAX);
    assertThat(floor.state.count(Table.LOG_INS))
        .isEqualTo(ChassisLimits.USER_API_KEYS_MAX + ChassisLimits.FLEET_LOG_INS_MAX);
  }

  @Test
  void keysSurviveAJumpOfLogTimeAndItsRewind() {
    begin(7);
    create("early", "early");
    floor.pass(YEAR_MILLIS);
    create("late", "late");
    assertThat(isValid("early")).isTrue();

    floor.later(1_000 - YEAR_MILLIS);
    floor.apply(
        new Entry(
            floor.index() + 1,
            1,
            "n1",
            floor.now(),
            List.of(new LogClock.RewindRequest()),
            List.of()));

    assertThat(keys()).hasSize(2).allMatch(key -> key.madeMillis() <= floor.now());
  }

  @Test
  void formatSixStoresNoKeyAndNoIncarnation() {
    begin(6);
    logIn("login");

    assertThat(create("bot", "key").outcome()).isEqualTo(Outcome.RULE_FAILED);
    assertThat(AccessReader.loggedIn(floor.state, "alice", "login", floor.now()).logIn().life())
        .isZero();
  }
}
