package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.machine.trading.RowVariants;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The logs of the newest storage format write every kind of row, so a change to the bytes of any
 * row changes a hash in {@link FixturesTest}. A new kind of row or call needs a new format.
 */
class FixtureCoverageTest {
  private static final Set<Table> TABLES = EnumSet.noneOf(Table.class);
  private static final Set<String> SINGLE_ROWS = new HashSet<>();
  private static final Set<String> CALLS = new HashSet<>();
  private static final Map<Integer, RowVariants> VARIANTS =
      Map.of(8, new RowVariants(), 9, new RowVariants());
  private static int ordersAtUpgrades;

  @BeforeAll
  static void replay(@TempDir Path work) throws Exception {
    for (Path log : FixturesTest.logs()) {
      Expectation expected = FixturesTest.expected(log);
      if (expected.format() < 8) {
        continue;
      }
      try (MachineState state =
          MachineState.open(
              new LiveDirectory(work.resolve(expected.format() + "-" + log.getFileName())),
              null,
              StoreOptions.standard(),
              new HostedTrading(expected.limits()),
              failure -> {})) {
        for (Entry entry : LogFile.read(log)) {
          EntryResult result = state.apply(entry, false);
          try (StateView view = state.view()) {
            if (result.rowForm() == expected.format()) {
              noteVariants(entry, result, view);
            }
            if (result.rowForm() == Chassis.NEWEST_FORM) {
              noteKinds(entry, result);
            }
          }
        }
      }
    }
  }

  private static void noteVariants(Entry entry, EntryResult result, StateView view) {
    if (entry.rowForm() == 8) {
      view.scan(Table.OPEN_ORDERS, new byte[0], null, (key, row) -> ++ordersAtUpgrades > 0);
    }
    RowVariants variants = VARIANTS.get(result.rowForm());
    result.changes().forEach((table, key, value) -> variants.note(view, table, key, value));
  }

  private static void noteKinds(Entry entry, EntryResult result) {
    result
        .changes()
        .forEach(
            (table, key, value) -> {
              if (value != null) {
                TABLES.add(table);
                SINGLE_ROWS.add(table == Table.META ? Arrays.toString(key) : "");
              }
            });
    for (int place = 0; place < result.results().size(); place++) {
      if (entry.operations().get(place) instanceof Operation.RequestCommand request
          && request.command() instanceof Call call
          && result.results().get(place).reply().outcome() == Outcome.OK) {
        CALLS.add(call.type());
      }
    }
  }

  /**
   * Formats 1 to 3 wrote two of the rest. The others are a custom state machine's, or of the format
   * in development.
   */
  @Test
  void everyTableOfTradingIsWritten() {
    assertThat(EnumSet.complementOf(EnumSet.copyOf(TABLES)))
        .containsExactly(
            Table.RECEIPT_BLOCKS,
            Table.EXPIRIES,
            Table.AUDIT_BY_USER,
            Table.PLUGGED,
            Table.FACTS,
            Table.CODE,
            Table.RECEIPT_INDEX);
  }

  /**
   * The rest are written by conversions from older formats, for a custom state machine, or in the
   * format in development.
   */
  @Test
  void everySingleRowOfTradingIsWritten() throws IllegalAccessException {
    Set<String> unwritten = new HashSet<>();
    for (Field field : Keys.class.getDeclaredFields()) {
      field.setAccessible(true);
      if (field.get(null) instanceof byte[] key && !SINGLE_ROWS.contains(Arrays.toString(key))) {
        unwritten.add(field.getName());
      }
    }
    assertThat(unwritten)
        .containsExactlyInAnyOrder(
            "UPGRADE_TO_SECOND",
            "UPGRADE",
            "SLOTTED",
            "MACHINE",
            "CODE",
            "INTERRUPTION",
            "RETENTION");
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void everyVariantOfAClosingsRowsIsWritten(int format) {
    assertWritten(format, "daily ", "pricing", "valuing", "stored", "dropped");
    assertWritten(format, "final ", "pricing", "valuing", "stored", "dropped");
    assertWritten(
        format, "phase ", "FINDING_STOCKS", "ENDING_ORDERS", "AWAITING_PRICES", "VALUING", "none");
    assertWritten(format, "price ", "waiting", "fetched", "decided", "latest");
    assertWritten(format, "problem ", "SYMBOL_HALTED", "SPLIT", "UNKNOWN_SYMBOL", "STALE_PRICE");
    assertWritten(format, "fetch ", "ON_SCHEDULE", "AFTER_DELAY", "NO_MORE");
    assertWritten(format, "account ", "valued", "left out");
  }

  @Test
  void whatFormat8AddsToOlderRowsIsWritten() {
    assertWritten(8, "", "opens_millis", "closes_millis", "daily_closing");
    assertWritten(8, "", "firm fill", "expired CONTEST_CLOSED", "quote of another spelling");
    assertWritten(8, "refusal ", "NONE", "UNKNOWN_SYMBOL", "STALE_PRICE");
    assertWritten(8, "cluster ", "@schedule", "@valuation", "bob");
  }

  @Test
  void aLogIsUpgradedWithOpenOrdersAndPrices() {
    assertThat(ordersAtUpgrades).isPositive();
    assertWritten(8, "quote ", "moved by the upgrade");
  }

  @Test
  void whatFormat9AddsToAClosingIsWritten() {
    assertWritten(9, "closing ", "with rounds");
    assertWritten(9, "corrected ", "with holdings", "without holdings");
    assertWritten(9, "problem ", "AFTER_CLOSE", "OLDER_THAN_FILL");
    assertWritten(9, "doubt ", "unconfirmed", "split");
    assertWritten(9, "evidence ", "of a fill", "of a later price", "before the first fetch");
  }

  private static void assertWritten(int format, String kind, String... variants) {
    assertThat(VARIANTS.get(format).names())
        .containsAll(Arrays.stream(variants).map(kind::concat).toList());
  }

  @Test
  void everyTypedCommandSucceeds() {
    assertThat(CALLS)
        .containsExactlyInAnyOrderElementsOf(
            CallRules.STANDARD.commands().stream()
                .filter(
                    type -> CallRules.STANDARD.command(type).feature().isIn(Chassis.NEWEST_FORM))
                .toList());
  }

  /** A node of 0.2.0 halts at any other command, so that one must declare a later feature. */
  @Test
  void format7AdmitsOnlyTheCommandsThatItWasReleasedWith() {
    assertThat(commandsSince(7))
        .containsExactlyInAnyOrder(
            "PlaceOrderRequest",
            "CancelOrderRequest",
            "MakeTransferRequest",
            "SetRulesRequest",
            "ResetAccountRequest",
            "SplitSymbolRequest",
            "SettleSymbolRequest",
            "HaltSymbolRequest",
            "ResumeSymbolRequest");
  }

  /** The same holds for a node of 0.3.0. */
  @Test
  void format8AddsOnlyTheCommandThatItWasReleasedWith() {
    assertThat(commandsSince(8)).containsExactly("SetClosingPriceRequest");
  }

  /** And for a node of 0.4.0. */
  @Test
  void format9AddsOnlyTheCommandThatItWasReleasedWith() {
    assertThat(commandsSince(9)).containsExactly("CorrectRankingRequest");
  }

  private static Stream<String> commandsSince(int format) {
    return CallRules.STANDARD.commands().stream()
        .filter(type -> CallRules.STANDARD.command(type).feature().firstFormat() == format)
        .map(type -> type.substring(type.lastIndexOf('.') + 1));
  }
}
