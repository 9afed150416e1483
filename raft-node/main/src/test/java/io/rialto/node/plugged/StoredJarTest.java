package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.jar;
import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.ReleasedData;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.EntryDecoder;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In storage format 6 the jar goes through the log, and entries are applied by the stored one. */
@Tag("P3")
class StoredJarTest {
  private static final Code FIRST = jar(Edition.First.class, 1_200_000);
  private static final Code TIGHTER = jar(Edition.Tighter.class, 600_000);

  @Tag("full")
  @Test
  void anotherJarReplaysNothingAndCountsOnlyFromTheUpgradeOn() {
    List<LogEntry> log = logOf(FIRST, "old sale");
    assertThat(log).filteredOn(LogEntry::hasJarPart).hasSize(3);
    try (TestNode node = new TestNode(Plugged.of(TIGHTER), log)) {
      assertThat(node.execute(pin("old sale")).getMessage()).endsWith("not here");
      assertThat(node.execute(pin("older")).getCode()).isEqualTo(ResultCode.OK);

      assertThat(node.upgrade().join()).isPositive();

      assertThat(node.execute(pin("oldest")).getMessage()).endsWith("too old");
      assertThat(node.upgrade().join()).isZero();
      try (StateView view = node.machine.view()) {
        AtomicInteger bytes = new AtomicInteger();
        view.scan(Table.CODE, new byte[0], null, (key, row) -> bytes.addAndGet(row.length) > 0);
        assertThat(bytes).as("only the jar in force").hasValue(TIGHTER.bytes().length);
      }
      log = node.machine.log();
    }
    assertThat(replayed(log, FIRST).applied().hash())
        .isEqualTo(replayed(log, TIGHTER).applied().hash());
  }

  @Test
  void theNextLeaderSendsItsJarIfTheFirstOneBrokeOff() {
    try (TestNode node = new TestNode(Plugged.of(TIGHTER), logOf(FIRST, "a").subList(0, 2))) {
      assertThat(node.execute(pin("old")).getMessage()).endsWith("too old");
      assertThat(node.execute(pin("v1")).getMessage()).as("upgrade ran").endsWith("not here");
      try (StateView view = node.machine.view()) {
        assertThat(StoredCode.in(view).orElseThrow().bytes()).isEqualTo(TIGHTER.bytes());
      }
    }
  }

  @Test
  void aJarOfAnEarlierVersionStartsButIsNotPutInForce() {
    try (TestNode node =
        new TestNode(Plugged.of(FIRST), logOf(jar(Edition.Second.class, 0), "a"))) {
      assertThat(node.execute(pin("poison")).getCode()).isEqualTo(ResultCode.OK);
      assertThatThrownBy(() -> node.upgrade().join())
          .hasMessageContaining("the rows have version 2");
    }
  }

  @Test
  void aJarOverTheLimitIsNotPutInForce() {
    Plugged large =
        Plugged.of(new Code(Arrays.copyOf(FIRST.bytes(), PluggedLimits.JAR_BYTES_MAX + 1)));
    assertThat(large.whyUnfitFor(large.mark(), Chassis.NEWEST_FORM).orElseThrow())
        .contains("over the limit");
  }

  @Test
  void thePreviousJarTakesAFailedUpgradeBack() {
    Entry upgrade =
        new Entry(9, 1, null, 0, new MachineMark("board", 2), "n1", 0, List.of(), List.of());
    assertThat(Plugged.takenOver(upgrade, FIRST).machine().version()).isEqualTo(1);
  }

  @Test
  void theReleasedBookstoreRunsFromMemoryWithItsResources() throws IOException {
    Code bookstore = new Code(Files.readAllBytes(ReleasedData.file("bookstore.jar")));
    try (TestNode node = new TestNode(Plugged.of(bookstore), List.of())) {
      node.upgrade().join();
      try (StateView view = node.machine.view()) {
        AtomicInteger books = new AtomicInteger();
        new PluggedRows(view).scanBytes("", (key, row) -> books.incrementAndGet() > 0);
        assertThat(books).hasValueGreaterThanOrEqualTo(4);
      }
    }
  }

  private static List<LogEntry> logOf(Code jar, String note) {
    try (TestNode node = new TestNode(Plugged.of(jar), List.of())) {
      assertThat(node.execute(pin(note)).getCode()).isEqualTo(ResultCode.OK);
      return node.machine.log();
    }
  }

  /** With a restart before each entry. */
  private static Chassis replayed(List<LogEntry> log, Code configured) {
    InMemoryState state = new InMemoryState();
    long index = 0;
    for (LogEntry entry : log) {
      Plugged machine = Plugged.of(configured);
      Chassis chassis = new Chassis(state, machine);
      state.write(
          chassis.apply(new EntryDecoder(machine).decode(++index, 1, entry), false).changes());
    }
    return new Chassis(state, Plugged.of(configured));
  }
}
