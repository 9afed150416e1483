package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.Context;
import io.rialto.machine.MachineInMemory;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.RowsInMemory;
import io.rialto.machine.Service;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit test sees what a node's client sees. */
class MachineInMemoryTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itAnswersAsANodeDoes(boolean isLevel2) {
    Service service =
        isLevel2
            ? new Mailbox() {
              @Override
              public void resumed(Context context, long sinceMillis, RowWriter rows) {}
            }
            : new Edition.Fixed();
    MachineInMemory memory = new MachineInMemory(service);
    try (TestNode node = new TestNode(new Plugged(service), List.of())) {
      for (String text :
          List.of(
              "a",
              "a",
              "rude",
              "bug",
              "null",
              "other",
              "long",
              "spam",
              "k".repeat(300),
              "x".repeat(3_000),
              "x".repeat(70_000),
              "sweep",
              "b")) {
        Reply reply = node.execute(pin(text));
        try {
          assertThat(memory.execute("alice", Board.note(text)).toByteString())
              .isNotEmpty()
              .isEqualTo(reply.getBody());
        } catch (Rejection rejection) {
          assertThat(reply.getMessage()).isEqualTo("RULE_FAILED: " + rejection.getMessage());
          assertThat(reply.getReason()).isEqualTo(rejection.reason());
        } catch (IllegalArgumentException refused) {
          assertThat(reply.getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
        }
      }
    }
  }

  @Test
  void aRejectionNamesTheLimitOrHasTheBugAsItsCause() {
    MachineInMemory memory = new MachineInMemory(new Mailbox());

    assertThatThrownBy(() -> memory.execute("alice", Board.note("k".repeat(300))))
        .hasMessageEndingWith("300 characters in a key are over the limit of 256");
    assertThatThrownBy(() -> memory.execute("alice", Board.note("bug")))
        .hasCauseInstanceOf(ArithmeticException.class)
        .hasFieldOrPropertyWithValue("reason", Rejection.MACHINE_FAILED);
    assertThatThrownBy(() -> new Rejection("a sentence", "why"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anUpgradeRunsEachVersionAndNeverGoesBack() {
    MachineInMemory memory = new MachineInMemory(new Edition.Fixed());

    memory.upgradeTo(new Board("Board", 3, List.of()));

    assertThat(memory.rows().list("", Note.parser()))
        .extracting(Note::getText)
        .containsExactly("v1", "v2", "v3");
    assertThatThrownBy(() -> memory.upgradeTo(new Edition.Second()))
        .hasMessageContaining("version 3");
    assertThatThrownBy(() -> keys(memory.rows(), "", "")).hasMessageContaining("needs API level 2");
  }

  /** The last two letters sort one way as Java strings, and the other way as UTF-8. */
  @Test
  void scansFromAKeyAgreeWithTheDefaultMethod() {
    Random random = new Random(1);
    List<String> letters = List.of("a", "b", "é", "！", "😀");
    Supplier<String> word =
        () ->
            random
                .ints(random.nextInt(4), 0, letters.size())
                .mapToObj(letters::get)
                .collect(Collectors.joining());
    RowWriter plain = new RowsInMemory();
    RowWriter ofNode = new PluggedRows(new InMemoryState(), true);
    RowWriter ofTest = (RowWriter) new MachineInMemory(new Mailbox()).rows();
    ofTest.delete("v1");
    for (int step = 0; step < 1_000; step++) {
      String added = word.get();
      String deleted = word.get();
      for (RowWriter rows : List.of(plain, ofNode, ofTest)) {
        rows.put(added, Board.note(added));
        rows.delete(deleted);
      }
      String prefix = word.get();
      String from = word.get();

      assertThat(keys(ofNode, prefix, from))
          .isEqualTo(keys(plain, prefix, from))
          .isEqualTo(keys(ofTest, prefix, from));
    }
  }

  private static List<String> keys(RowReader rows, String prefix, String from) {
    List<String> keys = new ArrayList<>();
    rows.scanFrom(prefix, from, Note.parser(), (key, row) -> keys.add(key));
    return keys;
  }
}
