package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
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
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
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
      Map.of(8, new RowVariants(), 9, new RowVariants(), 10, new RowVariants());
  private static final Set<String> OPERATIONS = new HashSet<>();
  private static final Set<String> ROWS_AT_UPGRADES = new HashSet<>();

  @BeforeAll
  static void replay(@TempDir Path work) throws Exception {
    for (Path log : FixturesTest.logs()) {
      Expectation expected = FixturesTest.expected(log);
      // The log of backlogs is long, and has no other kind of row.
      if (expected.format() < 8 || log.endsWith("backlogs.entries.gz")) {
        continue;
      }
      List<Entry> entries = LogFile.read(log);
      try (MachineState state =
          MachineState.open(
              new LiveDirectory(work.resolve(expected.format() + "-" + log.getFileName())),
              null,
              StoreOptions.standard(),
              FixturesTest.machineOf(entries, expected.limits()),
              failure -> {})) {
        int format = 0;
        for (Entry entry : entries) {
          EntryResult result = state.apply(entry, false);
          try (StateView view = state.view()) {
            if (result.rowForm() == expected.format()) {
              VARIANTS.get(result.rowForm()).note(view, result.changes());
            }
            if (result.rowForm() == expected.format() && result.rowForm() > format) {
              noteUpgrade(format + " to " + result.rowForm(), view);
            }
            if (result.rowForm() == Chassis.NEWEST_FORM) {
              noteKinds(entry, result);
            }
          }
          format = result.rowForm();
        }
      }
    }
  }

  private static void noteUpgrade(String formats, StateView view) {
    for (Table table : Table.values()) {
      view.scan(
          table, new byte[0], null, (key, row) -> ROWS_AT_UPGRADES.add(formats + ": " + table));
    }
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
      if (result.results().get(place).reply().outcome() != Outcome.OK) {
        continue;
      }
      Operation asked = entry.operations().get(place);
      Operation operation = asked instanceof Operation.ByUser by ? by.operation() : asked;
      OPERATIONS.add(operation.getClass().getSimpleName());
      if (operation instanceof Operation.RequestCommand request
          && request.command() instanceof Call call) {
        CALLS.add(call.type());
      }
    }
  }

  /** Formats 1 to 3 wrote two of the rest. The third holds a custom state machine's facts. */
  @Test
  void everyTableOfTradingIsWritten() {
    assertThat(EnumSet.complementOf(EnumSet.copyOf(TABLES)))
        .containsExactly(Table.EXPIRIES, Table.AUDIT_BY_USER, Table.FACTS);
  }

  /** The remaining one is written after a raise from format 4. */
  @Test
  void everySingleRowOfTradingIsWritten() throws IllegalAccessException {
    Set<String> unwritten = new HashSet<>();
    for (Field field : Keys.class.getDeclaredFields()) {
      field.setAccessible(true);
      if (field.get(null) instanceof byte[] key && !SINGLE_ROWS.contains(Arrays.toString(key))) {
        unwritten.add(field.getName());
      }
    }
    if (!Feature.RECENT_PRICES.isIn(Chassis.NEWEST_FORM)) {
      // A format gets its fixture with its release.
      unwritten.remove("OPEN_DEFAULTS");
    }
    assertThat(unwritten).containsExactly("SLOTTED");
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
    assertThat(ROWS_AT_UPGRADES).contains("7 to 8: OPEN_ORDERS");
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

  @Test
  void aLogIsUpgradedToFormat10WithOpenOrdersAndEarlierReceipts() {
    assertThat(ROWS_AT_UPGRADES)
        .contains(
            "9 to 10: OPEN_ORDERS", "9 to 10: RECEIPTS", "9 to 10: HOLDINGS", "9 to 10: CODE");
    assertWritten(10, "receipt row ", "taken back", "deleted");
  }

  @Test
  void whatFormat10AddsToTradingIsWritten() {
    assertWritten(10, "", "position_limit_percent", "contest_name");
    assertWritten(10, "linked order ", "filled", "rejected", "over the limit");
    assertWritten(10, "linked transfer ", "completed", "rejected", "taken back");
    assertWritten(10, "linked ", "with an index row", "in a later block");
    assertWritten(10, "receipt ", "block deleted", "index deleted", "of a split with a warning");
    assertWritten(
        10, "activity ", "unknown", "opened", "incomplete", "counted", "reset", "in a closing");
    assertWritten(
        10, "holders ", "being counted", "counted", "none at a move", "after a move", "deleted");
    assertWritten(10, "corrected ", "with holdings", "without holdings");
  }

  @Test
  void whatFormat10AddsToTheRuntimeIsWritten() {
    assertWritten(10, "jar ", "first", "later", "without an index");
    assertWritten(10, "retention ", "on", "changed", "off");
    assertWritten(
        10, "roster ", "student", "import", "number", "revision", "card", "link", "invitation");
    assertWritten(10, "roster ", "student deleted", "number deleted", "link deleted");
    assertThat(OPERATIONS)
        .contains(
            "PutStudents",
            "MakeCards",
            "RevokeCards",
            "UseCard",
            "CreateLink",
            "UseLink",
            "SetRetention");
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

  /** And for a node of 0.5.0. */
  @Test
  void format10AddsOnlyTheCommandThatItWasReleasedWith() {
    assertThat(commandsSince(10)).containsExactly("TakeBackDepositRequest");
  }

  /** A feature that joined a released format would make its nodes compute different states. */
  @Test
  void format10HasOnlyTheFeaturesThatItWasReleasedWith() {
    assertThat(Feature.values())
        .filteredOn(feature -> feature.firstFormat() == 10)
        .containsExactlyInAnyOrder(
            Feature.JAR_INDEX,
            Feature.MEMBER_MOVES,
            Feature.ROSTER,
            Feature.POSITION_LIMIT,
            Feature.DEPOSIT_REVERSALS,
            Feature.ACCOUNT_ACTIVITY,
            Feature.UNHELD_STOCKS,
            Feature.AUDIT_RETENTION,
            Feature.RECEIPT_BLOCKS);
  }

  private static Stream<String> commandsSince(int format) {
    return CallRules.STANDARD.commands().stream()
        .filter(type -> CallRules.STANDARD.command(type).feature().firstFormat() == format)
        .map(type -> type.substring(type.lastIndexOf('.') + 1));
  }
}
