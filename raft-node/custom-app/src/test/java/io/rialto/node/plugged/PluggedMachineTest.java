package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.OtherMachineException;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.store.StoreException;
import io.rialto.proto.shape.MachineCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service on the chassis, without a node. */
class PluggedMachineTest {
  private static final long SESSION = ClusterLife.FIRST_SESSION_MIN;
  private static final Entry FIRST =
      new Entry(
          1,
          1,
          new ClusterLife(7, SESSION, false),
          0,
          new MachineMark("board", 1),
          "n1",
          0,
          List.of(),
          List.of(new Operation.OpenSession()));

  private final InMemoryState state = new InMemoryState();
  private Chassis chassis = new Chassis(state, Board.plugged(1));

  @BeforeEach
  void begin() {
    state.write(chassis.apply(FIRST, true).changes());
  }

  @Tag("P2")
  @Test
  void aCommandThatComesAgainHasItsFirstReplyAlsoAfterARestart() {
    Result first = apply(0, inSession("a")).get(0);
    chassis = new Chassis(state, Board.plugged(1));

    List<Result> later = apply(0, inSession("a"), inSession("b"));

    assertThat(first.reply().outcome()).isEqualTo(Outcome.OK);
    assertThat(later.get(0)).isEqualTo(new Result(first.reply(), true, null));
    assertThat(later.get(1).reply().outcome()).isEqualTo(Outcome.SEQUENCE_REUSED);
    assertThat(keys()).containsExactly("a", "v1");
  }

  @Tag("P7")
  @ParameterizedTest
  @CsvSource({
    "rude, 1, not here",
    "bug, 1, ArithmeticException",
    "unprintable, 1, Unprintable",
    "null, 1, no board.Notes",
    "other, 1, no board.Notes",
    "long, 1, over the limit",
    "k, 257, IllegalArgumentException"
  })
  void whatGoesWrongIsRejectedAndLeavesNoRow(String text, int times, String why) {
    Reply reply =
        apply(
                0,
                pin("", Board.note("a")),
                pin("", Board.note(text.repeat(times))),
                pin("", Board.note("b")))
            .get(1)
            .reply();

    assertThat(reply.outcome()).isEqualTo(Outcome.RULE_FAILED);
    assertThat(reply.message()).contains(why);
    assertThat(keys()).containsExactly("a", "b", "v1");
  }

  @Tag("P7")
  @Test
  void anEntryChangesNoMoreThanFitsIntoMemory() {
    int fitting = RuleLimits.ENTRY_ROW_BYTES_MAX / 250_100;
    Operation[] posters =
        IntStream.concat(IntStream.rangeClosed(0, fitting), IntStream.of(0))
            .mapToObj(i -> pin("", Board.note("poster" + i)))
            .toArray(Operation[]::new);

    List<Result> results = apply(0, posters);

    assertThat(results)
        .filteredOn(result -> result.reply().outcome() != Outcome.OK)
        .containsExactly(results.get(fitting));
    assertThat(keys()).doesNotContain("poster" + fitting);
    assertThat(apply(0, posters[fitting]).get(0).reply().outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aKeyThatIsTooLongHasNoRowToDelete() {
    PluggedRows rows = new PluggedRows(state);
    rows.delete("k".repeat(RuleLimits.KEY_LENGTH_MAX + 1));
    assertThat(rows.take()).isEmpty();
  }

  @Test
  void aStoreThatFailsIsNoRejection() {
    StateReader failing =
        new StateReader() {
          @Override
          public byte[] get(Table table, byte[] key) {
            if (table == Table.PLUGGED) {
              throw new StoreException("a bad block", null);
            }
            return state.get(table, key);
          }

          @Override
          public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            state.scan(table, from, to, visitor);
          }
        };
    chassis = new Chassis(failing, Board.plugged(1));

    assertThatThrownBy(() -> apply(0, inSession("a"))).isInstanceOf(StoreException.class);
  }

  @Test
  void logTimeEndsWhatIsDue() {
    apply(0, pin("", Note.newBuilder().setText("é").setUntilMillis(100).build()));
    apply(100);
    assertThat(keys()).containsExactly("v1", "é");
    apply(101);
    assertThat(keys()).containsExactly("v1");
  }

  @Test
  void nobodyActsForAnotherNorSignsUpWithANameInUse() {
    assertThat(
            apply(
                0,
                pin("bob", Board.note("a")),
                pin("alice", Board.note("b")),
                new Operation.SetAccess(false, true)))
        .extracting(result -> result.reply().outcome())
        .containsExactly(Outcome.PERMISSION_DENIED, Outcome.OK, Outcome.OK);
    assertThat(
            apply(0, new Operation.SignUp("alice", "hash"), new Operation.SignUp("carol", "hash")))
        .extracting(result -> result.reply().outcome())
        .containsExactly(Outcome.USER_EXISTS, Outcome.OK);
  }

  @Tag("P3")
  @Test
  void aLaterJarComesToTheSameHashUntilAnEntryNamesItsVersion() {
    assertThat(new Chassis(new InMemoryState(), Board.plugged(3)).apply(FIRST, false).hash())
        .isEqualTo(chassis.applied().hash());
    Entry upgrade =
        new Entry(2, 1, null, 0, new MachineMark("board", 3), "n1", 0, List.of(), List.of());
    assertThatThrownBy(() -> chassis.apply(upgrade, false))
        .isInstanceOf(OtherMachineException.class);

    state.write(new Chassis(state, Board.plugged(3)).apply(upgrade, false).changes());

    assertThat(keys()).containsExactly("v1", "v2", "v3");
    assertThatThrownBy(() -> new Chassis(state, Board.plugged(2)))
        .hasMessageContaining("is board, version 3");
  }

  @Test
  void noMachineTakesTheRowsOrTheLogOfAnother() {
    assertThatThrownBy(() -> Trading.chassis(state, MachineLimits.standard()))
        .hasMessageContaining("name its jar with --machine");
    assertThatThrownBy(
            () ->
                Trading.chassis(new InMemoryState(), MachineLimits.standard()).apply(FIRST, false))
        .isInstanceOf(OtherMachineException.class);
    assertThatThrownBy(
            () ->
                new Chassis(new InMemoryState(), Board.plugged(1))
                    .apply(new Entry(1, 1, "n1", 0, List.of(), List.of()), false))
        .hasMessageContaining("leave --machine out");
  }

  @ParameterizedTest
  @CsvSource({
    "Ambiguous, 1, First and Second need",
    "Streaming, 1, Follow streams",
    "Board, 0, version of 1 or more"
  })
  void aContractThatCannotBeCarriedIsRefused(String name, int version, String why) {
    assertThatThrownBy(() -> new Plugged(new Board(name, version, List.of())))
        .hasMessageContaining(why);
  }

  private static Operation inSession(String text) {
    return new Operation.SessionCommand(
        SESSION, 1, 1, 0, "", new PluggedCommand("alice", 0, MachineCalls.of(Board.note(text))));
  }

  private static Operation pin(String caller, Note note) {
    return new Operation.RequestCommand(
        "", caller, new PluggedCommand("alice", 0, MachineCalls.of(note)));
  }

  private List<Result> apply(long millis, Operation... operations) {
    EntryResult result =
        chassis.apply(
            new Entry(
                chassis.applied().index() + 1, 1, "n1", millis, List.of(), List.of(operations)),
            true);
    state.write(result.changes());
    return result.results();
  }

  private List<String> keys() {
    List<String> keys = new ArrayList<>();
    new PluggedRows(state).scanBytes("", (key, row) -> keys.add(key));
    return keys;
  }
}
