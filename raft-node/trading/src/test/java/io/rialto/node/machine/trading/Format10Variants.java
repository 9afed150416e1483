package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.chassis.Student;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import java.util.List;
import java.util.Set;

/** The part of {@link RowVariants} that names what storage format 10 adds. */
record Format10Variants(StateReader state, Set<String> names) {
  /** By the first byte of a key, from 3 on. */
  private static final List<String> ROSTER_ROWS = List.of("student", "number", "revision", "link");

  /** A null value is a deletion. */
  void note(Table table, byte[] key, byte[] value) {
    if (table == Table.USERS) {
      noteUser(key, value);
    } else if (value == null) {
      noteIf(table == Table.RECEIPT_BLOCKS, "receipt block deleted");
      noteIf(table == Table.RECEIPT_INDEX, "receipt index deleted");
      noteIf(table == Table.RECEIPTS, "receipt row deleted");
      noteIf(table == Table.LISTINGS && key[0] == Listings.HOLDERS, "holders deleted");
    } else if (table == Table.RECEIPT_BLOCKS) {
      ReceiptBlock.links(key, value).forEach(this::noteLink);
    } else if (table == Table.RECEIPTS) {
      noteRow(key, value);
    } else if (table == Table.ACCOUNTS) {
      noteActivity(new RowDecoder(key).textToZero());
    } else if (table == Table.LISTINGS) {
      noteHolders(key, new RowDecoder(value));
    } else if (table == Table.CLOSINGS && new RowDecoder(key).fixed8() == 0) {
      noteValues();
    }
  }

  /** Notes the single rows. */
  void noteState() {
    StoredCode.firstIndexIn(state)
        .ifPresent(index -> names.add(index == 1 ? "jar first" : "jar later"));
    noteIf(
        !StoredCode.digestIn(state).isEmpty() && StoredCode.firstIndexIn(state).isEmpty(),
        "jar without an index");
    Retention retention = Retention.in(state);
    if (ArchiveState.in(state).deletedUpTo() > 0) {
      names.add(retention.isOn() ? "retention on" : "retention off");
      noteIf(
          retention.isOn() && !retention.deletedBy().equals(retention.setting()),
          "retention changed");
    }
  }

  private void noteUser(byte[] key, byte[] value) {
    if (key[0] < 3) {
      AccessReader.users(
          state,
          user -> {
            noteIf(user.isCodeACard(), "roster card");
            return true;
          });
      noteIf(
          Invitation.all(state).stream().anyMatch(each -> !each.group().isEmpty()),
          "roster invitation");
      return;
    }
    String kind = ROSTER_ROWS.get(key[0] - 3);
    names.add("roster " + kind + (value == null ? " deleted" : ""));
    if (kind.equals("student")) {
      noteIf(
          Student.of(state, new RowDecoder(key, 1).textToEnd()).importedAs() != null,
          "roster import");
    }
  }

  private void noteLink(ReceiptBlock.Link link) {
    noteIf(link.isIndexed(), "linked with an index row");
    noteIf(link.position().place() >= 16, "linked in a later block");
    if (new ReceiptFolder(state, link.user(), link.kind()).holdsOrders()) {
      names.add("linked order " + ReceiptFolder.orderIn(link.receipt()).getStatus());
      noteIf(
          CallReply.in(link.receipt()).reason().equals("POSITION_LIMIT"),
          "linked order over the limit");
    } else {
      names.add("linked transfer " + ReceiptFolder.transferIn(link.receipt()).getStatus());
      noteIf(ReceiptFolder.transferIn(link.receipt()).getTakenBack(), "linked transfer taken back");
    }
  }

  private void noteRow(byte[] key, byte[] value) {
    RowDecoder start = new RowDecoder(key);
    ReceiptFolder folder = new ReceiptFolder(state, start.textToZero(), start.byte1());
    Answer receipt = ReceiptFolder.decode(new RowDecoder(value));
    if (folder.equals(ReceiptFolder.ofActions(state))) {
      noteIf(
          ReceiptFolder.actionIn(receipt).hasBoughtAfterMove(),
          "receipt of a split with a warning");
    } else if (!folder.holdsOrders()) {
      noteIf(ReceiptFolder.transferIn(receipt).getTakenBack(), "receipt row taken back");
    }
  }

  private void noteActivity(String user) {
    Activity activity = Account.load(new UserRows(user, state, RowSink.NOWHERE)).activity();
    noteIf(activity.equals(Activity.UNKNOWN), "activity unknown");
    noteIf(activity.equals(Activity.OPENED), "activity opened");
    noteIf(
        activity.trades() > 0, activity.isComplete() ? "activity counted" : "activity incomplete");
    noteIf(activity.resets() > 0, "activity reset");
  }

  private void noteHolders(byte[] key, RowDecoder row) {
    if (key[0] == Listings.HOLDERS_WALK) {
      names.add((byte) row.byte1() == -1 ? "holders counted" : "holders being counted");
    } else if (key[0] == Listings.HOLDERS) {
      boolean isHeld = row.number() > 0;
      noteIf(row.number() > 0, isHeld ? "holders after a move" : "holders none at a move");
    }
  }

  private void noteValues() {
    ClosingRows rows = new ClosingRows(state);
    for (Closing closing : rows.stored()) {
      rows.values(closing, value -> noteIf(value.getResets() > 0, "activity in a closing"));
    }
  }

  private void noteIf(boolean isMet, String name) {
    if (isMet) {
      names.add(name);
    }
  }
}
