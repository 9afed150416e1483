package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Role;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the state keeps when log time jumps a year ahead and is rewound. */
@Tag("P2")
class LogTimeJumpsTest {
  private static final long YEAR = Duration.ofDays(365).toMillis();
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final Command DEPOSIT = new Command(CommandKind.ADD, "alice", "", 100, "", 0);

  private final TradingFloor floor = new TradingFloor();

  private void begin(int format) {
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    floor.apply(new Entry(1, 1, life, format, null, "n1", floor.now(), List.of(), List.of()));
  }

  /** Whether it took effect. A replica that has just restarted must compute the same. */
  private boolean rewind() {
    floor.later(TradingFloor.START_MILLIS + 1_000 - floor.now());
    Entry entry =
        new Entry(
            floor.index() + 1,
            1,
            "n1",
            floor.now(),
            List.of(new LogClock.RewindRequest()),
            List.of());
    Chassis restarted = Trading.chassis(floor.state.copy(), MachineLimits.standard());
    EntryResult result = floor.apply(entry);
    assertThat(restarted.apply(entry, false).hash()).isEqualTo(result.hash());
    return result.logTimeMillis() == floor.now();
  }

  private boolean isDuplicate(String requestId) {
    return floor.apply(new Operation.RequestCommand(requestId, "", DEPOSIT)).duplicate();
  }

  @Test
  void requestIdsOutliveBothJumpsAndExpireAfterTenMinutesOfTicks() {
    begin(7);
    assertThat(isDuplicate("before")).isFalse();
    floor.pass(YEAR);
    assertThat(isDuplicate("before")).isTrue();
    assertThat(isDuplicate("during")).isFalse();

    assertThat(rewind()).isTrue();
    floor.restart();
    IntStream.range(0, 590).forEach(second -> floor.pass(1_000));
    assertThat(List.of("before", "during")).allMatch(this::isDuplicate);
    assertThat(floor.cash("alice")).isEqualTo(200);

    IntStream.range(0, 11).forEach(second -> floor.pass(1_000));
    assertThat(List.of("before", "during")).noneMatch(this::isDuplicate);
  }

  @Test
  void formatSixComputesWhatItsReleaseDid() {
    begin(6);
    assertThat(isDuplicate("before")).isFalse();
    floor.pass(YEAR);

    assertThat(isDuplicate("before")).isFalse();
    assertThat(rewind()).isFalse();
    assertThat(LogClock.in(floor.state)).isEqualTo(LogClock.UNBROKEN);
  }

  @Test
  void noSessionCommandIsAppliedTwiceAndIdleSessionsStillExpire() {
    begin(7);
    Operation before = depositInNewSession();
    floor.pass(YEAR);
    Operation during = depositInNewSession();
    depositInNewSession();

    assertThat(rewind()).isTrue();

    assertThat(floor.apply(before).reply().outcome()).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(floor.apply(during).duplicate()).isTrue();
    assertThat(floor.cash("alice")).isEqualTo(300);
    floor.pass(25 * HOUR);
    assertThat(floor.machine().openSessions()).isZero();
  }

  private Operation depositInNewSession() {
    long session = floor.apply(new Operation.OpenSession()).reply().session();
    Operation deposit = new Operation.SessionCommand(session, 1, 1, 0, "", DEPOSIT);
    floor.apply(deposit);
    return deposit;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pendingOrdersMustExpireFirstAndNoOldPriceReturns(boolean restarts) {
    begin(7);
    floor.pass(YEAR + HOUR);
    floor.add("alice", 1_000);
    floor.quote("ABC", 100);
    floor.buy("alice", "ABC", 500);
    assertThat(rewind()).isFalse();
    floor.pass(YEAR + 2 * HOUR);

    assertThat(rewind()).isTrue();
    if (restarts) {
      floor.restart();
    }

    assertThat(floor.buy("alice", "ABC", 500).outcome()).isEqualTo(Outcome.NO_VALID_QUOTE);
    assertThat(PriceHistory.of(floor.state, "ABC")).isEmpty();
    floor.quote("ABC", 300);
    floor.buy("alice", "ABC", 500);
    assertThat(floor.available("alice")).isEqualTo(700);
    floor.pass(60_001);
    assertThat(floor.available("alice")).isEqualTo(1_000);
  }

  @Test
  void noLoginOrCodeIsProlongedHoweverManyThereAre() {
    begin(7);
    floor.apply(new Operation.PutUser("early", true, Role.TRADER, null, null));
    floor.apply(new Operation.LogIn("early", 1, "aa", HOUR));
    floor.pass(YEAR);
    List<String> users =
        IntStream.rangeClosed(0, ChassisLimits.EXPIRY_ROWS_MAX / 2).mapToObj(i -> "u" + i).toList();
    for (String user : users) {
      floor.apply(
          List.of(),
          List.of(
              new Operation.PutUser(user, true, Role.TRADER, null, null),
              new Operation.LogIn(user, 1, "bb", HOUR),
              new Operation.SetCode(user, "cc", HOUR)));
    }

    assertThat(rewind()).as("too much for one entry").isFalse();
    assertThat(rewind()).isTrue();

    assertThat(AccessReader.loggedIn(floor.state, "early", "aa", floor.now())).isNotNull();
    assertThat(users)
        .allMatch(user -> AccessReader.loggedIn(floor.state, user, "bb", floor.now()) == null)
        .allMatch(user -> AccessReader.user(floor.state, user).code().isEmpty());
  }
}
