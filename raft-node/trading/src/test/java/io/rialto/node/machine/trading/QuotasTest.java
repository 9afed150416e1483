package io.rialto.node.machine.trading;

import static io.rialto.node.machine.chassis.ChassisLimits.EXPIRY_ROWS_MAX;
import static io.rialto.node.machine.chassis.ChassisLimits.REQUEST_LIFE_MILLIS;
import static io.rialto.node.machine.chassis.ChassisLimits.SESSION_LIFE_MILLIS;
import static io.rialto.node.machine.chassis.ChassisLimits.SESSION_SPARED_MILLIS;
import static io.rialto.node.machine.chassis.ChassisLimits.USER_REPLIES_MAX;
import static io.rialto.node.machine.chassis.ChassisLimits.USER_REQUESTS_MAX;
import static io.rialto.node.machine.chassis.ChassisLimits.USER_SESSIONS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From storage format 6 on no user takes what all share, and expiry goes in bounded steps. */
class QuotasTest {
  private static final Operation OPEN = new Operation.OpenSession();

  private final TradingFloor floor = floorOf(6);

  private static TradingFloor floorOf(int format) {
    TradingFloor made = new TradingFloor();
    ClusterLife life = new ClusterLife(77, ClusterLife.FIRST_SESSION_MIN, false);
    made.apply(
        new Entry(1, 1, life, format, null, TradingFloor.NODE, made.now(), List.of(), List.of()));
    made.apply(new Operation.Close("root", "hash"));
    for (String user : List.of("alice", "tom")) {
      one(made, "root", new Operation.PutUser(user, true, Role.TRADER, false, false));
    }
    return made;
  }

  private static List<Reply> many(
      TradingFloor floor, String user, int count, IntFunction<Operation> operations) {
    long version = AccessReader.user(floor.state, user).version();
    List<Operation> entry =
        IntStream.rangeClosed(1, count)
            .<Operation>mapToObj(i -> new Operation.ByUser(user, version, operations.apply(i)))
            .toList();
    return floor.apply(List.of(), entry).results().stream().map(Result::reply).toList();
  }

  private static Reply one(TradingFloor floor, String user, Operation operation) {
    return many(floor, user, 1, i -> operation).get(0);
  }

  private static Command add(String user) {
    return new Command(CommandKind.ADD, user, "", 1, "", 0);
  }

  private static Operation request(String user, int id) {
    return new Operation.RequestCommand("r" + id, "", add(user));
  }

  private static Operation command(long session, long sequence, long lowest) {
    return new Operation.SessionCommand(session, sequence, lowest, 0, "", add("tom"));
  }

  @ParameterizedTest
  @CsvSource({"6, tom, SESSION_LIMIT", "6, root, OK", "5, tom, OK"})
  void aTraderHasAShareOfTheSessions(int format, String user, Outcome beyond) {
    TradingFloor own = floorOf(format);
    assertThat(many(own, user, USER_SESSIONS_MAX, i -> OPEN))
        .allMatch(reply -> reply.outcome() == Outcome.OK);
    own.restart();

    assertThat(one(own, user, OPEN).outcome()).isEqualTo(beyond);
    assertThat(one(own, "alice", OPEN).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void atTheQuotaAUsersOwnIdleSessionMakesRoom() {
    long others = one(floor, "alice", OPEN).session();
    List<Reply> opened = many(floor, "tom", USER_SESSIONS_MAX, i -> OPEN);
    floor.later(SESSION_SPARED_MILLIS + 1);

    assertThat(one(floor, "tom", OPEN).outcome()).isEqualTo(Outcome.OK);

    assertThat(one(floor, "tom", command(opened.get(0).session(), 1, 1)).outcome())
        .isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(one(floor, "tom", command(opened.get(1).session(), 1, 1)).outcome())
        .isEqualTo(Outcome.OK);
    assertThat(one(floor, "alice", new Operation.Resolve(others, 1, 1)).outcome())
        .isEqualTo(Outcome.CANCELLED);
  }

  @Test
  void aTraderWhoAcknowledgesNothingIsStoppedUntilHeDoes() {
    int each = USER_REPLIES_MAX / 4;
    List<Long> sessions = many(floor, "tom", 5, i -> OPEN).stream().map(Reply::session).toList();
    for (long session : sessions.subList(0, 4)) {
      // In parts: an entry's own replies are searched one by one.
      for (int done = 0; done < each; done += 4_096) {
        int before = done;
        many(floor, "tom", 4_096, i -> command(session, before + i, 1));
      }
    }
    floor.restart();
    long full = sessions.get(0);

    Reply refused = one(floor, "tom", command(full, each + 1, 1));
    assertThat(refused.outcome()).isEqualTo(Outcome.OVERLOADED);
    // The Java and Python clients tell this quota from an overload by these words.
    assertThat(refused.message()).contains("raise lowest_unanswered");
    assertThat(one(floor, "tom", new Operation.Resolve(full, each + 1, 1)).outcome())
        .isEqualTo(Outcome.OVERLOADED);
    assertThat(one(floor, "tom", command(full, each, 1)).outcome())
        .as("a retry")
        .isEqualTo(Outcome.OK);
    assertThat(one(floor, "tom", command(sessions.get(4), 1, 1)).outcome())
        .as("a session that keeps little")
        .isEqualTo(Outcome.OK);

    one(floor, "tom", command(full, each + 1, each + 1));
    assertThat(one(floor, "tom", command(full, each + 1, each + 1)).outcome())
        .isEqualTo(Outcome.OK);
    assertThat(floor.cash("tom")).isEqualTo(USER_REPLIES_MAX + 2);
  }

  @Tag("full")
  @Test
  void aTraderHasAShareOfTheRequestIdsUntilTheyExpireStepByStep() {
    many(floor, "tom", USER_REQUESTS_MAX, i -> request("tom", i));
    floor.restart();
    assertThat(one(floor, "tom", request("tom", 0)).outcome()).isEqualTo(Outcome.OVERLOADED);
    assertThat(one(floor, "alice", request("alice", 0)).outcome()).isEqualTo(Outcome.OK);

    floor.later(REQUEST_LIFE_MILLIS + 1);
    int deleted = 0;
    EntryResult step;
    do {
      step = floor.tick();
      assertThat(rowsOf(Table.REQUESTS, step)).isBetween(1, EXPIRY_ROWS_MAX);
      deleted += rowsOf(Table.REQUESTS, step);
    } while (step.moreIsDue());

    assertThat(deleted).isEqualTo(2 * (USER_REQUESTS_MAX + 1));
    assertThat(one(floor, "tom", request("tom", 0)).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void inFormatFiveAllRequestIdsExpireInOneEntry() {
    TradingFloor five = floorOf(5);
    many(five, "tom", EXPIRY_ROWS_MAX, i -> request("tom", i));
    five.later(REQUEST_LIFE_MILLIS + 1);

    assertThat(rowsOf(Table.REQUESTS, five.tick())).isEqualTo(2 * EXPIRY_ROWS_MAX);
  }

  @Test
  void sessionsExpireStepByStepInTheSameOrderOnARestartedReplica() {
    TradingFloor restarted = floorOf(6);
    int sessions = EXPIRY_ROWS_MAX / 2 + 100;
    for (TradingFloor replica : List.of(floor, restarted)) {
      long first = many(replica, "root", sessions, i -> OPEN).get(0).session();
      many(replica, "root", sessions, i -> command(first + sessions - i, 1, 1));
      replica.later(SESSION_LIFE_MILLIS + 1);
    }
    restarted.restart();

    EntryResult step = floor.tick();
    assertThat(restarted.tick().hash()).isEqualTo(step.hash());
    assertThat(step.moreIsDue()).isTrue();
    assertThat(floor.machine().openSessions()).isEqualTo(100);
    assertThat(floor.tick().moreIsDue()).isFalse();
    assertThat(floor.machine().openSessions()).isZero();
  }

  private static int rowsOf(Table table, EntryResult result) {
    int[] count = {0};
    result.changes().forEach((changed, key, value) -> count[0] += changed == table ? 1 : 0);
    return count[0];
  }
}
