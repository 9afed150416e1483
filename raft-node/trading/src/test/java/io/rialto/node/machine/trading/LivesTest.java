package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives of the cluster, and the fifth form of rows, which comes with one. */
@Tag("P2")
@Tag("P3")
class LivesTest {
  private static final long FIRST = ClusterLife.FIRST_SESSION_MIN;
  private static final long OTHER = FIRST + 1_000_000;

  private final TradingFloor floor = new TradingFloor(new MachineLimits(2, 10, 5, 100, 0, 1_000));

  @Test
  void withoutALifeRowsHaveTheFourthFormAndSessionsCountFromOne() {
    assertThat(open()).isEqualTo(1);
    assertThat(Rows.formOf(floor.state)).isEqualTo(4);
    assertThat(floor.machine().clusterLife()).isZero();
    assertThat(ClusterLife.idIn(floor.state)).isZero();
  }

  @Test
  void aClusterThatBeginsWithALifeHasTheFifthFormAndCountsItsSessionsFromWhereThatSays() {
    begin(new ClusterLife(77, FIRST, false));

    assertThat(Rows.formOf(floor.state)).isEqualTo(5);
    assertThat(open()).isEqualTo(FIRST);
    assertThat(open()).isEqualTo(FIRST + 1);
    floor.restart();
    assertThat(floor.machine().clusterLife()).isEqualTo(77);
    assertThat(ClusterLife.idIn(floor.state)).isEqualTo(77);
    assertThat(floor.state.get(Table.META, Keys.SLOTTED)).isNull();
  }

  @Test
  void sessionsThatAreOpenWhenRowsAreUpgradedStayValidWithTheirReplies() {
    long session = open();
    Reply first = send(session, 1).reply();

    begin(new ClusterLife(77, FIRST, false));

    assertThat(send(session, 1).duplicate()).isTrue();
    assertThat(send(session, 1).reply()).isEqualTo(first);
    assertThat(send(session, 2).reply().outcome()).isEqualTo(Outcome.OK);
    assertThat(open()).isEqualTo(FIRST);
    assertThat(floor.cash("alice")).isEqualTo(10);
  }

  @Test
  void allSessionsEndWithTheFirstEntryAfterARestoreAndTheirIdsDoNotComeAgain() {
    begin(new ClusterLife(77, OTHER, false));
    long before = open();
    send(before, 1);

    begin(new ClusterLife(78, FIRST, true));

    assertThat(send(before, 1).reply().outcome()).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(floor.state.count(Table.SESSIONS)).isZero();
    assertThat(floor.state.count(Table.REPLIES)).isZero();
    assertThat(open()).isEqualTo(FIRST);
    assertThat(floor.cash("alice")).isEqualTo(5);
  }

  @Test
  void aSessionThatItsClientEndsMakesRoomAndIsUnknownFromThenOn() {
    begin(new ClusterLife(77, FIRST, false));
    long ended = open();
    open();
    assertThat(open()).isZero();
    send(ended, 1);

    assertThat(end(ended)).isEqualTo(Outcome.OK);
    assertThat(end(ended)).isEqualTo(Outcome.OK);

    assertThat(floor.state.count(Table.REPLIES)).isZero();
    assertThat(send(ended, 1).reply().outcome()).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(open()).isEqualTo(FIRST + 2);
    floor.restart();
    assertThat(send(ended, 2).reply().outcome()).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(floor.cash("alice")).isEqualTo(5);
  }

  @Test
  void aSessionThatEndsInTheEntryThatUsesItLeavesNoRow() {
    begin(new ClusterLife(77, FIRST, false));
    long session = open();

    floor.apply(List.of(), List.of(command(session, 1), new Operation.EndSession(session)));

    assertThat(floor.state.count(Table.SESSIONS)).isZero();
    assertThat(floor.state.count(Table.REPLIES)).isZero();
  }

  @Test
  void atTheLimitTheSessionUnusedForLongestMakesRoomButNotBeforeTenMinutes() {
    begin(new ClusterLife(77, FIRST, false));
    long idle = open();
    floor.later(1);
    long busy = open();
    floor.later(ChassisLimits.SESSION_SPARED_MILLIS - 1);
    assertThat(open()).as("after ten minutes to the millisecond").isZero();
    send(busy, 1);
    floor.later(1);

    long third = open();

    assertThat(third).isEqualTo(FIRST + 2);
    assertThat(send(idle, 1).reply().outcome()).isEqualTo(Outcome.UNKNOWN_SESSION);
    assertThat(send(busy, 2).reply().outcome()).isEqualTo(Outcome.OK);
    assertThat(floor.cash("alice")).isEqualTo(10);
  }

  @Test
  void usersGetTheirSlotsWhenTheyComeAndThoseFromBeforeWithLaterEntries() {
    TreeSet<String> users = new TreeSet<>();
    for (int i = 0; i < 250; i++) {
      users.add("before-" + i);
    }
    users.forEach(user -> floor.add(user, 5));
    assertThat(floor.state.count(Table.USER_SLOTS)).isZero();

    begin(new ClusterLife(77, FIRST, false));
    floor.add("after", 5);
    users.add("after");
    assertThat(slotted()).hasSizeLessThan(users.size()).contains("after");
    floor.restart();
    floor.tick();
    floor.tick();

    assertThat(slotted()).containsExactlyInAnyOrderElementsOf(users);
    assertThat(floor.state.get(Table.META, Keys.SLOTTED)).isNull();
    assertThat(UserSlots.of("alice")).isEqualTo(910);
  }

  @Test
  void aRequestsRowsNameItsUserAndEarlierOnesEndAsEver() {
    request("r1", "alice");
    begin(new ClusterLife(77, FIRST, false));
    request("r2", "bob");

    List<String> named = new ArrayList<>();
    floor.state.scan(
        Table.REQUESTS,
        Keys.requestTimeStart(),
        null,
        (key, value) -> named.add(new String(value, StandardCharsets.US_ASCII).replace('\0', ' ')));

    assertThat(named).containsExactly("r1", "r2 bob");
    assertThat(request("r1", "alice").duplicate()).isTrue();
    assertThat(request("r2", "bob").duplicate()).isTrue();
    floor.pass(ChassisLimits.REQUEST_LIFE_MILLIS + 1);
    assertThat(floor.state.count(Table.REQUESTS)).isZero();
  }

  @Test
  void aFormatThatThisVersionLacksIsNeverGuessedAt() {
    begin(new ClusterLife(77, FIRST, false));
    Entry raising =
        new Entry(
            floor.index() + 1,
            1,
            null,
            Chassis.DEVELOPMENT_FORM + 1,
            null,
            "n1",
            floor.now(),
            List.of(),
            List.of());

    assertThatThrownBy(() -> floor.apply(raising))
        .hasMessageContaining("storage format 5 to " + (Chassis.DEVELOPMENT_FORM + 1));
  }

  private void begin(ClusterLife life) {
    floor.apply(
        new Entry(
            floor.index() + 1, 1, life, TradingFloor.NODE, floor.now(), List.of(), List.of()));
  }

  private long open() {
    return floor.apply(new Operation.OpenSession()).reply().session();
  }

  private Outcome end(long session) {
    return floor.apply(new Operation.EndSession(session)).reply().outcome();
  }

  private Result send(long session, long sequence) {
    return floor.apply(command(session, sequence));
  }

  private static Operation command(long session, long sequence) {
    Command add = new Command(CommandKind.ADD, "alice", "", 5, "", 0);
    return new Operation.SessionCommand(session, sequence, 1, 0, "", add);
  }

  private Result request(String id, String user) {
    Command add = new Command(CommandKind.ADD, user, "", 5, "", 0);
    return floor.apply(new Operation.RequestCommand(id, "", add));
  }

  private List<String> slotted() {
    List<String> users = new ArrayList<>();
    floor.state.scan(
        Table.USER_SLOTS,
        new byte[0],
        null,
        (key, value) -> {
          RowDecoder decoder = new RowDecoder(key);
          int slot = decoder.fixed4();
          String user = decoder.textToEnd();
          assertThat(slot).isEqualTo(UserSlots.of(user));
          return users.add(user);
        });
    return users;
  }
}
