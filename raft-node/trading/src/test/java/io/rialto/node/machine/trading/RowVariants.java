package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.Order;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Names the variants of storage formats 8 to 10 among the rows that it is shown. */
public final class RowVariants {
  private final Set<String> names = new TreeSet<>();

  public Set<String> names() {
    return names;
  }

  /** Takes the changes of the entry that has led to the state. */
  public void note(StateReader state, Changes changes) {
    changes.forEach((table, key, value) -> note(state, table, key, value));
    if (Feature.RECEIPT_BLOCKS.isIn(state)) {
      Format10Variants later = new Format10Variants(state, names);
      changes.forEach(later::note);
      later.noteState();
    }
  }

  /** A null value is a deletion. */
  private void note(StateReader state, Table table, byte[] key, byte[] value) {
    if (table == Table.QUOTES) {
      noteQuote(state, new RowDecoder(key).textToEnd(), value == null);
    } else if (value == null) {
      return;
    } else if (table == Table.CLOSINGS) {
      noteClosing(state, new RowDecoder(key), value);
    } else if (table == Table.AUDIT && MachineMark.in(state).equals(MachineMark.BUILT_IN)) {
      AuditBlocks.decode(AuditBlock.open(value)).forEach(this::noteEvent);
    } else if (table == Table.META && Arrays.equals(key, Keys.CLOSING)) {
      names.add("phase " + phaseIn(new RowDecoder(value)));
    } else if (table == Table.META && Arrays.equals(key, Keys.RULES)) {
      Settings.in(state).getAllFields().keySet().forEach(rule -> names.add(rule.getName()));
    }
  }

  private void noteQuote(StateReader state, String symbol, boolean isDeleted) {
    if (isDeleted) {
      noteIf(!QuoteRow.keyOf(state, symbol).equals(symbol), "quote moved by the upgrade");
      return;
    }
    QuoteNotes notes = QuoteRow.find(state, symbol).orElseThrow().notes();
    names.add("refusal " + notes.refusal());
    noteIf(!notes.spelling().equals(symbol), "quote of another spelling");
  }

  private void noteClosing(StateReader state, RowDecoder key, byte[] value) {
    if (key.fixed8() == 0) {
      for (Closing closing : new ClosingRows(state).headers()) {
        names.add((closing.getFinal() ? "final " : "daily ") + closing.getStatus());
        noteIf(closing.getRoundMillis() > 0, "closing with rounds");
        noteIf(
            closing.getCorrections() > 0,
            closing.getHoldingsStored() ? "corrected with holdings" : "corrected without holdings");
      }
    } else if (key.byte1() == 1) {
      ClosingStock stock = ClosingStock.decode(value);
      names.add("price " + stock.price().getStatus());
      names.add("problem " + stock.price().getProblem());
      names.add("fetch " + stock.fetch());
      names.add("doubt " + stock.price().getDoubt());
      noteIf(stock.evidence().filledMillis() > 0, "evidence of a fill");
      noteIf(stock.evidence().isOvertaken(), "evidence of a later price");
      noteIf(stock.evidence().awaitsFirstTurn(), "evidence before the first fetch");
    } else {
      names.add(value.length == 0 ? "account left out" : "account valued");
    }
  }

  private static String phaseIn(RowDecoder row) {
    row.number();
    if (row.isAtEnd()) {
      return "none";
    }
    row.number();
    return row.text();
  }

  private void noteEvent(AuditEvent event) {
    noteIf(event.user().startsWith(ClusterNames.audited("")), event.user());
    if (event instanceof AuditEvent.OrderChange change) {
      Order order = change.order();
      names.add(order.getStatus() + " " + order.getReason());
      noteIf(
          LongStream.of(order.getCancelRequestedMillis(), order.getExpiresMillis())
              .anyMatch(end -> end > 0 && end < order.getFillPriceTimeMillis()),
          "firm fill");
    }
  }

  private void noteIf(boolean isMet, String name) {
    if (isMet) {
      names.add(name);
    }
  }
}
