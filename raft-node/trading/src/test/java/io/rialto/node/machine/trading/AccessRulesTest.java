package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.machine.chassis.AccessEvent;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Operation.ByUser;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may do what is decided at a place in the log. */
class AccessRulesTest {

  private static final long LIFE_MILLIS = 1_000;
  private final TradingFloor floor = new TradingFloor();

  @BeforeEach
  void closeTheCluster() {
    ClusterLife life = new ClusterLife(77, ClusterLife.FIRST_SESSION_MIN, false);
    floor.apply(new Entry(1, 1, life, TradingFloor.NODE, floor.now(), List.of(), List.of()));
    assertThat(outcome(new Operation.Close("root", "hash"))).isEqualTo(Outcome.OK);
    // The version counts from 1, and the password was a change.
    assertThat(by("root", put("alice", true, Role.TRADER))).isEqualTo(Outcome.OK);
    assertThat(by("root", put("bob", true, Role.TRADER))).isEqualTo(Outcome.OK);
  }

  private static Operation put(String user, boolean isNew, Role role) {
    return new Operation.PutUser(user, isNew, role, false, false);
  }

  private static Operation add(String user) {
    return new Operation.RequestCommand("", "", new Command(CommandKind.ADD, user, "", 10, "", 0));
  }

  private Outcome outcome(Operation operation) {
    return floor.apply(operation).reply().outcome();
  }

  private Outcome by(String user, Operation operation) {
    return outcome(new ByUser(user, version(user), operation));
  }

  private long version(String user) {
    return AccessReader.user(floor.state, user).version();
  }

  private AccessReader.LoggedIn loggedIn(String user, String secret) {
    return AccessReader.loggedIn(floor.state, user, secret, floor.now());
  }

  @Test
  void nobodyActsInAClosedClusterWithoutALogIn() {
    assertThat(outcome(add("alice"))).isEqualTo(Outcome.NOT_LOGGED_IN);
    assertThat(outcome(new Operation.OpenSession())).isEqualTo(Outcome.NOT_LOGGED_IN);
    assertThat(outcome(new Operation.SetAccess(false, false))).isEqualTo(Outcome.NOT_LOGGED_IN);
    assertThat(floor.state.get(Table.ACCOUNTS, TradingKeys.account("alice"))).isNull();
  }

  @Test
  void aPriceThatAUsersCommandNeededStandsBeforeIt() {
    by("root", add("alice"));
    Command quote = new Command(CommandKind.QUOTE, "alice", "ABC", 0, "", 0);
    Quote price =
        new Quote("ABC", 100, "alice", 0, 1, floor.now(), floor.now(), "k", "p", "k1", new byte[0]);

    EntryResult applied =
        floor.apply(
            List.of(price),
            List.of(
                new ByUser(
                    "alice", version("alice"), new Operation.RequestCommand("", "", quote))));

    assertThat(applied.results().get(0).reply().outcome()).isEqualTo(Outcome.OK);
    assertThat(floor.lastEvents()).extracting(AuditEvent::user).containsExactly("alice", "alice");
  }

  @Test
  void anAdministratorOpensItAgain() {
    assertThat(by("alice", new Operation.SetAccess(false, false)))
        .isEqualTo(Outcome.PERMISSION_DENIED);
    assertThat(by("root", new Operation.SetAccess(false, false))).isEqualTo(Outcome.OK);
    assertThat(outcome(add("alice"))).isEqualTo(Outcome.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "TRADER, alice, ADD, OK",
    "TRADER, bob, ADD, PERMISSION_DENIED",
    "TRADER, bob, DISPLAY_SUMMARY, PERMISSION_DENIED",
    "VIEWER, bob, DISPLAY_SUMMARY, OK",
    "VIEWER, bob, ADD, PERMISSION_DENIED",
    "OPERATOR, bob, DISPLAY_SUMMARY, PERMISSION_DENIED",
    "ADMINISTRATOR, bob, ADD, OK",
  })
  void aRoleSaysForWhomAUserMayAct(Role role, String user, CommandKind kind, Outcome expected) {
    by("root", add("bob"));
    by("root", put("alice", false, role));
    long amount = kind == CommandKind.ADD ? 10 : 0;
    Command command = new Command(kind, user, "", amount, "", 0);

    assertThat(by("alice", new Operation.RequestCommand("", "", command))).isEqualTo(expected);
  }

  @Test
  void aChangedRoleAPasswordAndDisablingEndWhatWasSeenBefore() {
    long seen = version("alice");
    floor.apply(new Operation.LogIn("alice", seen, "s1", LIFE_MILLIS));
    assertThat(loggedIn("alice", "s1")).isNotNull();

    assertThat(outcome(new Operation.SetPassword("alice", seen, "new"))).isEqualTo(Outcome.OK);

    assertThat(loggedIn("alice", "s1")).isNull();
    assertThat(outcome(new ByUser("alice", seen, add("alice")))).isEqualTo(Outcome.NOT_LOGGED_IN);
    assertThat(outcome(new Operation.LogIn("alice", seen, "s2", LIFE_MILLIS)))
        .as("its password was looked at before")
        .isEqualTo(Outcome.NOT_LOGGED_IN);
    long newer = version("alice");
    by("root", new Operation.PutUser("alice", false, Role.TRADER, false, true));
    assertThat(outcome(new ByUser("alice", newer, add("alice")))).isEqualTo(Outcome.NOT_LOGGED_IN);
    by("root", new Operation.PutUser("alice", false, Role.TRADER, true, false));
    long current = version("alice");
    by("root", new Operation.PutUser("alice", false, Role.TRADER, false, false));
    assertThat(version("alice")).as("a tier is no right").isEqualTo(current);
  }

  @Test
  void aLogInEndsWithItsTimeWithALogOutAndWhenThereAreTooManyAfterIt() {
    floor.apply(new Operation.LogIn("alice", version("alice"), "s0", LIFE_MILLIS));
    floor.pass(LIFE_MILLIS);
    assertThat(loggedIn("alice", "s0")).isNotNull();
    floor.pass(1);
    assertThat(loggedIn("alice", "s0")).isNull();

    for (int number = 1; number <= ChassisLimits.LOG_INS_MAX + 1; number++) {
      floor.apply(new Operation.LogIn("alice", version("alice"), "t" + number, LIFE_MILLIS));
      floor.pass(1);
    }
    assertThat(loggedIn("alice", "t1")).isNull();
    assertThat(loggedIn("alice", "t2")).isNotNull();
    assertThat(floor.state.count(Table.LOG_INS)).isEqualTo(ChassisLimits.LOG_INS_MAX);
    outcome(new Operation.LogOut("alice", "t2"));
    assertThat(loggedIn("alice", "t2")).isNull();
  }

  @Test
  void fromFormatSixOnAFleetKeepsItsLoginsAndTheLongestUnusedEndsFirst() {
    floor.apply(
        new Entry(
            floor.index() + 1,
            1,
            null,
            6,
            null,
            TradingFloor.NODE,
            floor.now(),
            List.of(),
            List.of()));
    long day = 86_400_000;
    for (int number = 1; number < ChassisLimits.FLEET_LOG_INS_MAX; number++) {
      floor.apply(new Operation.LogIn("alice", version("alice"), "t" + number, day));
      floor.pass(1);
    }
    floor.apply(new Operation.LogIn("alice", version("alice"), "short", LIFE_MILLIS));
    floor.pass(LIFE_MILLIS + 1);
    floor.apply(new Operation.LogInUsed("alice", "t1"));

    floor.apply(new Operation.LogIn("alice", version("alice"), "for the expired one", day));
    assertThat(loggedIn("alice", "t2")).isNotNull();
    floor.apply(new Operation.LogIn("alice", version("alice"), "one too many", day));

    assertThat(loggedIn("alice", "t1")).isNotNull();
    assertThat(loggedIn("alice", "t2")).isNull();
    assertThat(floor.state.count(Table.LOG_INS)).isEqualTo(ChassisLimits.FLEET_LOG_INS_MAX);
  }

  @Test
  void sessionsAndRequestIdsOfOthersDoNotExist() {
    long session =
        floor
            .apply(new ByUser("alice", version("alice"), new Operation.OpenSession()))
            .reply()
            .session();
    Command add = new Command(CommandKind.ADD, "alice", "", 10, "", 0);
    Operation first = new Operation.SessionCommand(session, 1, 1, 0, "", add);
    assertThat(by("alice", first)).isEqualTo(Outcome.OK);

    assertThat(by("bob", new Operation.Resolve(session, 1, 1))).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(by("bob", new Operation.EndSession(session))).isEqualTo(Outcome.OK);
    floor.restart();
    assertThat(by("alice", new Operation.Resolve(session, 1, 1))).isEqualTo(Outcome.OK);

    by("alice", new Operation.RequestCommand("r", "", add));
    Command bobs = new Command(CommandKind.ADD, "bob", "", 10, "", 0);
    assertThat(by("bob", new Operation.RequestCommand("r", "", bobs))).isEqualTo(Outcome.OK);
  }

  @Test
  void whoeverSignsUpGetsNoAccountFromBefore() {
    by("root", add("carol"));
    assertThat(outcome(new Operation.SignUp("dave", "hash"))).isEqualTo(Outcome.PERMISSION_DENIED);
    by("root", new Operation.SetAccess(true, true));

    assertThat(outcome(new Operation.SignUp("carol", "hash"))).isEqualTo(Outcome.USER_EXISTS);
    assertThat(outcome(new Operation.SignUp("Alice", "hash"))).isEqualTo(Outcome.USER_EXISTS);
    assertThat(outcome(new Operation.SignUp("dave", "hash"))).isEqualTo(Outcome.OK);
    assertThat(AccessReader.user(floor.state, "dave").role()).isEqualTo(Role.TRADER);
  }

  @Test
  void whoeverSignsUpLooksLikeNobodyElse() {
    by("root", new Operation.SetAccess(true, true));
    for (String alike : List.of("ALICE", "al1ce", "aIice", "al|ce")) {
      assertThat(outcome(new Operation.SignUp(alike, "hash")))
          .as(alike)
          .isEqualTo(Outcome.USER_EXISTS);
    }
    by("root", put("al1ce", true, Role.TRADER));
    assertThat(AccessReader.user(floor.state, "al1ce")).as("administrators know").isNotNull();
    assertThat(outcome(new Operation.SignUp("alicia", "hash"))).isEqualTo(Outcome.OK);
  }

  @Test
  void whatIsNotSaidOfAUserStaysAsItWas() {
    by("root", new Operation.PutUser("alice", false, Role.VIEWER, true, null));
    by("root", new Operation.PutUser("alice", false, null, null, true));

    User alice = AccessReader.user(floor.state, "alice");
    assertThat(alice.role()).isEqualTo(Role.VIEWER);
    assertThat(alice.isPremium()).isTrue();
    assertThat(alice.isDisabled()).isTrue();
  }

  @Test
  void whoeverCanStartANodeComesInAgain() {
    by("root", put("alice", false, Role.ADMINISTRATOR));
    by("alice", new Operation.PutUser("root", false, Role.TRADER, null, true));

    assertThat(outcome(new Operation.RecoverAccess("root", "new"))).isEqualTo(Outcome.OK);

    User root = AccessReader.user(floor.state, "root");
    assertThat(root.isAdministrator()).isTrue();
    assertThat(root.password()).isEqualTo("new");
    assertThat(outcome(add("alice"))).as("closed still").isEqualTo(Outcome.NOT_LOGGED_IN);
  }

  @Test
  void theStateKnowsWhenALogInWasUsedAndWhichWereRefused() {
    floor.apply(new Operation.LogIn("alice", version("alice"), "s1", 10 * LIFE_MILLIS));
    floor.pass(LIFE_MILLIS);
    floor.apply(new Operation.LogInUsed("alice", "s1"));
    floor.apply(new Operation.LogInUsed("alice", "ended"));
    floor.apply(new Operation.LogInsRefused("alice", 3));

    User alice = AccessReader.user(floor.state, "alice");
    assertThat(AccessReader.lastUseMillis(floor.state, alice, floor.now())).isEqualTo(floor.now());
    List<AccessEvent> events = new ArrayList<>();
    AccessReader.events(floor.state, floor.index(), events::add);
    assertThat(events)
        .extracting(AccessEvent::kind, AccessEvent::user, AccessEvent::count)
        .containsExactly(tuple(AccessEvent.Kind.REFUSED, "alice", 3L));
  }

  @Test
  void theLastAdministratorStays() {
    assertThat(by("root", put("root", false, Role.TRADER))).isEqualTo(Outcome.LAST_ADMINISTRATOR);
    by("root", put("alice", false, Role.ADMINISTRATOR));
    assertThat(by("root", put("root", false, Role.TRADER))).isEqualTo(Outcome.OK);
    floor.restart();
    assertThat(by("alice", put("alice", false, Role.VIEWER))).isEqualTo(Outcome.LAST_ADMINISTRATOR);
  }

  @Test
  void whoActedForWhomStandsInTheState() {
    by("root", add("alice"));
    by("alice", add("alice"));
    floor.apply(new Operation.LogIn("alice", version("alice"), "s1", LIFE_MILLIS));

    List<AccessEvent> events = new ArrayList<>();
    AccessReader.events(floor.state, 0, events::add);
    assertThat(events)
        .extracting(AccessEvent::kind, AccessEvent::actor, AccessEvent::user)
        .containsExactly(
            tuple(AccessEvent.Kind.ACCESS, "", "root"),
            tuple(AccessEvent.Kind.USER, "root", "alice"),
            tuple(AccessEvent.Kind.USER, "root", "bob"),
            tuple(AccessEvent.Kind.COMMANDS, "root", "alice"),
            tuple(AccessEvent.Kind.LOG_IN, "alice", "alice"));
  }

  @Test
  void aMachineThatIsBuiltFromTheRowsDecidesAlike() {
    List<Operation> operations =
        List.of(
            new ByUser("root", version("root"), add("alice")),
            new Operation.LogIn("alice", version("alice"), "s1", LIFE_MILLIS),
            new ByUser("alice", version("alice"), new Operation.OpenSession()),
            new ByUser("alice", 99, add("alice")));
    Chassis other = Trading.chassis(floor.state.copy(), MachineLimits.standard());
    Entry entry =
        new Entry(floor.index() + 1, 1, TradingFloor.NODE, floor.now(), List.of(), operations);

    assertThat(other.apply(entry, true).hash()).isEqualTo(floor.apply(entry).hash());
  }
}
