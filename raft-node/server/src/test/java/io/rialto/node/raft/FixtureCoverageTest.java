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
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The logs of the newest storage format write every kind of row, so a change to the bytes of any
 * row changes a hash in {@link FixturesTest}. A new kind of row or call needs a new format.
 */
class FixtureCoverageTest {
  private static final Set<Table> TABLES = EnumSet.noneOf(Table.class);
  private static final Set<String> SINGLE_ROWS = new HashSet<>();
  private static final Set<String> CALLS = new HashSet<>();

  @BeforeAll
  static void replay(@TempDir Path work) throws Exception {
    for (Path log : FixturesTest.logs()) {
      Expectation expected = FixturesTest.expected(log);
      if (!Integer.toString(Chassis.NEWEST_FORM).equals(expected.figures().get("form"))) {
        continue;
      }
      try (MachineState state =
          MachineState.open(
              new LiveDirectory(work.resolve(log.getFileName())),
              null,
              StoreOptions.standard(),
              new HostedTrading(expected.limits()),
              failure -> {})) {
        LogFile.read(log).forEach(entry -> note(entry, state.apply(entry, false)));
      }
    }
  }

  private static void note(Entry entry, EntryResult result) {
    if (result.rowForm() != Chassis.NEWEST_FORM) {
      return;
    }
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
   * Formats 1 to 3 wrote two of the rest. The others are a custom state machine's, or of format 8.
   */
  @Test
  void everyTableOfTradingIsWritten() {
    assertThat(EnumSet.complementOf(EnumSet.copyOf(TABLES)))
        .containsExactly(
            Table.EXPIRIES,
            Table.AUDIT_BY_USER,
            Table.PLUGGED,
            Table.FACTS,
            Table.CODE,
            Table.CLOSINGS);
  }

  /**
   * The rest are written by conversions from older formats, for a custom state machine, or in
   * format 8.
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
            "CLOSING");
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
    assertThat(CallRules.STANDARD.commands())
        .filteredOn(type -> CallRules.STANDARD.command(type).feature().isIn(7))
        .map(type -> type.substring(type.lastIndexOf('.') + 1))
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
}
