package io.rialto.node.sequencer;

import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Commands;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.LocalMachine;
import io.rialto.node.trading.AccountCap;
import io.rialto.node.trading.TradingRequests;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResolveRequest;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many trading commands an entry takes when their accounts are large. */
@Tag("P7")
class LargeAccountsTest {
  static final long NOW_MILLIS = 1_000_000_000_000L;

  private final LocalMachine machine = new LocalMachine("n1");
  private final AccountCap cap = new AccountCap(machine);

  @BeforeEach
  void open() {
    found(machine);
  }

  @AfterEach
  void close() {
    machine.close();
  }

  @Test
  void summariesCountWithTheLinesOfTheirAccount() {
    apply(machine, List.of(add("alice", 1_000_000_00)));
    apply(machine, IntStream.range(0, 4_000).mapToObj(LargeAccountsTest::buyAmount).toList());

    assertThat(admitted(at -> waiting(summary("alice")), 0)).isEqualTo(16);
    assertThat(admitted(at -> waiting(summary("bob")), 0))
        .isEqualTo(SequencerLimits.ENTRY_OPERATIONS_MAX);
    assertThat(admitted(at -> waiting(summary("bob")), 4_000))
        .as("commands that are not applied yet may add lines")
        .isEqualTo(16);
    assertThat(admitted(at -> waiting(summary("bob")), 70_000)).as("the first").isEqualTo(1);
  }

  @Test
  void aResolveMayRepeatASummary() {
    Waiting resolve = Operations.resolve(Caller.NOBODY, ResolveRequest.getDefaultInstance(), null);

    assertThat(admitted(at -> resolve, 0)).isEqualTo(16);
  }

  @Test
  void usersCountWithTheOpenOrdersThatTheirFirstCommandMayEnd() {
    for (int user = 0; user < 17; user++) {
      assertThat(admitted(at -> waiting(add("u" + at, 1)), 0)).isEqualTo(4_096);
      restOrders(machine, "u" + user);
    }

    assertThat(TradingStatus.of(machine.standing()).armed()).isEqualTo(17_000);
    assertThat(admitted(at -> waiting(add("u" + at, 1)), 0)).isEqualTo(16);
    assertThat(admitted(at -> waiting(add("u0", 1)), 0)).as("once each").isEqualTo(4_096);
  }

  @Test
  void underAPositionLimitEachBuyCountsWithItsAccountsOrders() {
    restOrders(machine, "alice");
    Waiting buy = waiting(SteppedLeader.order("alice", "buy", "ABC"));
    assertThat(admitted(at -> buy, 0)).isEqualTo(4_096);

    SetRulesRequest limit =
        SetRulesRequest.newBuilder().setStartingCashCents(100).setPositionLimitPercent(25).build();
    apply(machine, List.of(Commands.call("root", limit)));

    assertThat(admitted(at -> buy, 0)).isEqualTo(16);
    assertThat(admitted(at -> waiting(add("alice", 1)), 0)).isEqualTo(4_096);
  }

  @Test
  void anEntryTakesBackOneDeposit() {
    Command takeBack = Commands.call("alice", TakeBackDepositRequest.getDefaultInstance());

    assertThat(admitted(at -> waiting(takeBack), 0)).isEqualTo(1);
  }

  private int admitted(IntFunction<Waiting> operations, int ahead) {
    cap.beginEntry();
    int count = 0;
    while (count < SequencerLimits.ENTRY_OPERATIONS_MAX
        && cap.admit(operations.apply(count), ahead, 0)) {
      count++;
    }
    return count;
  }

  static void found(LocalMachine machine) {
    LogEntry.Builder first = TestNode.logOf(Chassis.NEWEST_FORM).getFirst().toBuilder();
    machine.submit(first.setStampMillis(NOW_MILLIS).build()).join();
  }

  /** An empty entry, as a leader writes it in the newest format. */
  static LogEntry.Builder entryAt(long stampMillis) {
    EntryBuilder entry = new EntryBuilder("n1", stampMillis);
    entry.forFormat(Chassis.NEWEST_FORM);
    return entry.build().toBuilder();
  }

  /** As many as an account may have, all to buy ABC at one cent. */
  static void restOrders(LocalMachine machine, String user) {
    PlaceOrderRequest.Builder order =
        PlaceOrderRequest.newBuilder()
            .setSymbol("ABC")
            .setSide("buy")
            .setType("limit")
            .setShares(1)
            .setPriceCents(1);
    apply(machine, List.of(add(user, 1_000_00)));
    apply(
        machine,
        IntStream.range(0, MachineLimits.OPEN_ORDERS_MAX)
            .mapToObj(id -> Commands.call(user, order.setClientId("o" + id).build()))
            .toList());
  }

  private static void apply(LocalMachine machine, List<Command> commands) {
    LogEntry.Builder entry = entryAt(NOW_MILLIS);
    entry.addQuotesBuilder().setSymbol("ABC").setPriceCents(100).setTimeMillis(NOW_MILLIS);
    commands.forEach(
        each -> entry.addOperationsBuilder().getRequestCommandBuilder().setCommand(each));
    EntryResult applied = machine.submit(entry.build()).join();
    assertThat(applied.results()).allMatch(result -> result.reply().outcome() == Outcome.OK);
  }

  private static Command buyAmount(int number) {
    String symbol = "" + letter(number) + letter(number / 26) + letter(number / 26 / 26);
    return add("alice", 1_00).toBuilder()
        .setKind(CommandKind.SET_BUY_AMOUNT)
        .setSymbol(symbol)
        .build();
  }

  private static char letter(int number) {
    return (char) ('A' + number % 26);
  }

  private static Command summary(String user) {
    return Command.newBuilder().setKind(CommandKind.DISPLAY_SUMMARY).setUser(user).build();
  }

  private static Waiting waiting(Command command) {
    return Operations.requestCommand(
        Caller.NOBODY,
        ExecuteRequest.newBuilder().setCommand(command).build(),
        TradingRequests.of(command),
        null);
  }
}
